// Keeps what is typed into a Lua editor, and offers the other drafts with the button "Earlier draft".
import { addDraft, draftsOf, removeDraft } from "./drafts.js";
import { element, setText } from "./page.js";
import { loadForTab, onChangeByOtherTab, storeForTab } from "./storage.js";

export class ScriptDrafts {
  #editor;
  #record = "";
  #starter = "";
  /** Of the draft in the editor. Empty: it is an example. Undefined: there is no draft yet. @type {string | undefined} */
  #id;
  #isShowing = false;

  /** @param {CodeMirror.Editor} editor */
  constructor(editor) {
    this.#editor = editor;
    editor.on("change", () => this.#isShowing || this.#choose(addDraft(this.#record, editor.getValue(), this.#id)));
    element("earlier").onclick = () => this.#showEarlier();
    onChangeByOtherTab(() => this.#follow());
  }

  /** Shows the draft that this tab had, or else the newest. @param {string} record @param {string} starter */
  open(record, starter) {
    this.#record = record;
    this.#starter = starter;
    const drafts = draftsOf(record);
    const draft = drafts.find(({ id }) => id === loadForTab(record)) ?? drafts.at(-1);
    this.#show(draft?.text ?? starter, draft?.id);
    this.#editor.setCursor(0, 0);
    this.#editor.clearHistory();
  }

  /** The present script stays as an earlier draft. @param {string} script */
  replace(script) {
    if (this.#id && script === this.#editor.getValue()) return;
    this.#dropStarter();
    this.#show(script, addDraft(this.#record, script));
  }

  /** The same for a script that is none of the user's work, and so no draft until it is edited. @param {string} script */
  showExample(script) {
    this.#show(script, "");
  }

  #dropStarter() {
    if (this.#id && this.#editor.getValue() === this.#starter) removeDraft(this.#record, this.#id);
  }

  /** One for each other text, the oldest first. */
  #others() {
    const others = draftsOf(this.#record).filter(({ text }) => text !== this.#editor.getValue() && text !== this.#starter);
    return others.filter(({ text }, index) => !others.slice(index + 1).some((later) => later.text === text));
  }

  /** After the oldest comes the newest, so that repeated clicks reach them all. */
  #showEarlier() {
    const drafts = draftsOf(this.#record);
    const earlierIds = drafts.slice(0, Math.max(0, drafts.findIndex(({ id }) => id === this.#id))).map(({ id }) => id);
    const others = this.#others();
    const draft = others.filter(({ id }) => earlierIds.includes(id)).at(-1) ?? others.at(-1);
    if (!draft) return;
    this.#dropStarter();
    this.#show(draft.text, draft.id);
    setText("notice", "This is an earlier draft. Press the button again for the others.");
  }

  /** If another tab has continued this tab's draft, shows what became of it. */
  #follow() {
    if (this.#record === "") return;
    const drafts = draftsOf(this.#record);
    const newest = drafts.at(-1);
    if (this.#id === "" || drafts.some(({ id }) => id === this.#id)) this.#choose(this.#id);
    else if (newest) this.#show(newest.text, newest.id);
  }

  /** Replaces only what differs, so that the cursor stays with its text. @param {string} script @param {string | undefined} id */
  #show(script, id) {
    const editor = this.#editor;
    const present = editor.getValue();
    const shorter = Math.min(present.length, script.length);
    let [before, after] = [0, 0];
    while (before < shorter && present[before] === script[before]) ++before;
    while (before + after < shorter && present.at(-1 - after) === script.at(-1 - after)) ++after;
    this.#isShowing = true;
    if (script.includes("\r")) editor.setValue(script); // the editor has its own line ends
    else if (script !== present)
      editor.replaceRange(script.slice(before, script.length - after), editor.posFromIndex(before), editor.posFromIndex(present.length - after));
    this.#isShowing = false;
    this.#choose(id);
  }

  /** @param {string | undefined} id */
  #choose(id) {
    this.#id = id;
    if (id) storeForTab(this.#record, id);
    element("earlier").hidden = this.#others().length === 0;
  }
}
