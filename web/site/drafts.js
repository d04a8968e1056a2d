// The drafts of a record in storage.js: scripts, or the viewer's links.
//
// A draft is never changed: a newer text gets a new id before the old one is removed. So two tabs that edit one draft at
// the same time leave two drafts, and neither overwrites the other's.
import { load, store } from "./storage.js";

/** `time` is in milliseconds since 1970; an earlier release's draft has none. @typedef {{id: string, text: string, order: number, time?: number}} Draft */

/** The oldest first. @param {string} record @returns {Draft[]} */
export const draftsOf = (record) =>
  Object.entries(Object(load(record).drafts))
    .map(([id, draft]) => ({ ...draft, id }))
    .filter(({ text, order }) => typeof text === "string" && typeof order === "number")
    .sort((one, other) => one.order - other.order || (one.id < other.id ? -1 : 1));

/** Returns its id. @param {string} record @param {string} text @param {string} [replaced] the id of the draft that it continues */
export function addDraft(record, text, replaced) {
  const id = crypto.getRandomValues(new Uint32Array(2)).join("-");
  const order = (draftsOf(record).at(-1)?.order ?? 0) + 1; // a clock may go back
  store(record, { drafts: { [id]: { text, order, time: Date.now() }, ...(replaced ? { [replaced]: null } : {}) } });
  return id;
}

/** @param {string} record @param {string} id */
export const removeDraft = (record, id) => store(record, { drafts: { [id]: null } });
