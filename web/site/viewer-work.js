// Keeps the viewer's work: the screen in the address, for a reload and Back, and the drafts in storage, for a later visit.
import { addDraft, draftsOf, removeDraft } from "./drafts.js";
import { onChangeByOtherTab } from "./storage.js";

const RECORD = "viewer";

export class Address {
  #openings = 0;
  /** The program's address that the browser's has caught up with. */
  #followed = "";
  #isBeingOpened = false;

  /** The browser's address is being opened. It stays as it is until the screen changes. */
  open() {
    this.#isBeingOpened = true;
  }

  /** @param {import("./program").Status} status */
  follow({ openings, address, isOpening, problems }) {
    if (isOpening) return;
    const wasOpened = this.#isBeingOpened;
    this.#isBeingOpened = false;
    if (problems !== undefined || (openings === this.#openings && address === this.#followed)) return;
    // Browsers limit how often the address may change, and a drag changes it in every frame.
    if (!wasOpened && document.querySelector("canvas:active")) return;
    try {
      const change = openings === this.#openings ? "replaceState" : "pushState";
      if (!wasOpened) history[change](null, "", address || location.pathname + location.search);
      this.#openings = openings;
      this.#followed = address;
    } catch {
      // The limit is reached, as by a held key when stepping by hand. A later frame tries again.
    }
  }
}

/** "2025-03-01 14:05", in local time. @param {number | undefined} time */
const wordsOfTime = (time) =>
  time === undefined ? "" : new Date(time).toLocaleString("sv-SE", { dateStyle: "short", timeStyle: "short" });

/**
 * Gives the program the stored drafts, now and whenever another tab changes them. Returns the function that stores its changes.
 * @param {import("./program").Program} program @param {() => import("./program").Status} status @param {() => void} redraw
 */
export function connectDrafts(program, status, redraw) {
  /** The drafts that the program has, as of the last call of `exchange`. @type {string[]} */
  let known = [];
  let open = "";

  /** @param {import("./program").Status} now */
  function exchange({ draft, earlierDrafts }) {
    const present = [...earlierDrafts, draft].filter((text) => text !== "");
    const stored = draftsOf(RECORD);
    // Another tab may have discarded the draft that is open here, or gone on from it.
    for (const text of new Set(present))
      if ((text === draft || !known.includes(text)) && !stored.some((one) => one.text === text)) addDraft(RECORD, text);
    for (const { id, text } of stored) if (known.includes(text) && !present.includes(text)) removeDraft(RECORD, id);
    const times = new Map(draftsOf(RECORD).map(({ text, time }) => [text, wordsOfTime(time)]));
    // The program's order stays, since restoring drafts in turn relies on it.
    const earlier = [...new Set([...earlierDrafts, ...times.keys()])].filter((text) => times.has(text) && (text !== draft || earlierDrafts.includes(text)));
    program.ccall("page_set_drafts", null, ["string"], [JSON.stringify(earlier.map((text) => ({ text, time: times.get(text) })))]);
    known = [...earlier, draft].filter((text) => text !== "");
    open = draft;
  }

  exchange(status());
  onChangeByOtherTab(() => {
    exchange(status());
    redraw();
  });
  /** @param {import("./program").Status} now */
  return (now) => {
    const present = [...now.earlierDrafts, now.draft].filter((text) => text !== "");
    if (now.draft !== open || present.join("\n") !== known.join("\n")) exchange(now);
  };
}
