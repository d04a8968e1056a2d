// All that the pages keep in the browser: a stored format, which lab/teach/README.md defines.
//
// A tab sees the others' writes late, so it never writes back what it has read. Each field of a record, and each member
// of a field that is an object, has its own key in local storage, and a page stores only what the user has changed.
const PREFIX = "lockstep.v2.";
/** Lockstep 0.8 and before kept a whole record under one key. Those are still read, and never written. */
const FORMER_PREFIX = "lockstep.v1.";
const REFUSED = "This browser does not store your work, so closing the page will lose it.";

/** What the browser has refused so far, by key; null removes the key. @type {Map<string, string | null>} */
const unstored = new Map();

/** Null if it is missing or damaged, or if the browser refuses. @param {() => string | null} read @returns {any} */
function parsed(read) {
  try {
    return JSON.parse(read() ?? "null");
  } catch {
    return null;
  }
}

function storedKeys() {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}

/** @param {unknown} value @returns {value is Record<string, unknown>} */
const hasMembers = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** In today's form. Its drafts have their order in place of a time. @param {string} name @returns {Record<string, any>} */
function formerRecord(name) {
  const { draft, earlier, drafts, ...record } = Object(parsed(() => localStorage.getItem(FORMER_PREFIX + name)));
  const texts = [drafts, earlier, draft].flat().filter((text) => typeof text === "string");
  if (texts.length > 0) record.drafts = Object.fromEntries(texts.map((text, order) => [`v1 ${text}`, { text, order }]));
  return record;
}

/** An empty object if there is nothing readable. @param {string} name @returns {Record<string, any>} */
export function load(name) {
  const record = formerRecord(name);
  const beginning = `${PREFIX}[${JSON.stringify(name)},`;
  for (const key of new Set([...storedKeys(), ...unstored.keys()])) {
    if (!key.startsWith(beginning)) continue;
    const [, field, member] = parsed(() => key.slice(PREFIX.length)) ?? [];
    const value = parsed(() => (unstored.has(key) ? (unstored.get(key) ?? null) : localStorage.getItem(key)));
    if (member !== undefined && !hasMembers(record[field])) record[field] = {};
    const owner = member === undefined ? record : record[field];
    if (value === null) delete owner[member ?? field];
    else owner[member ?? field] = value;
  }
  return record;
}

/** Nothing is removed until all else is written, so a full storage keeps the last version that fitted. */
function flush() {
  for (const removes of [false, true]) {
    const due = [...unstored].filter(([, text]) => (text === null || text === "null") === removes);
    for (const [key, text] of due) {
      try {
        if (text === null) localStorage.removeItem(key);
        else localStorage.setItem(key, text);
        unstored.delete(key);
      } catch {
        // The next change tries again.
      }
    }
    if (due.some(([key]) => unstored.has(key))) return;
  }
}

/**
 * Sets these fields, or of an object these members; null removes one. What the browser refuses lasts as long as the page,
 * whose element "storage" then says so.
 * @param {string} name @param {Record<string, unknown>} changes
 */
export function store(name, changes) {
  const former = formerRecord(name);
  /** @param {string[]} path @param {unknown} value @param {unknown} formerValue */
  const put = (path, value, formerValue) => {
    const key = PREFIX + JSON.stringify([name, ...path]);
    // What a former record has is hidden by a stored null.
    unstored.set(key, value === null && formerValue === undefined ? null : JSON.stringify(value));
  };
  for (const [field, value] of Object.entries(changes)) {
    if (!hasMembers(value)) put([field], value, former[field]);
    else for (const [member, inner] of Object.entries(value)) put([field, member], inner, former[field]?.[member]);
  }
  flush();
  const warning = document.getElementById("storage");
  const text = unstored.size > 0 ? REFUSED : "";
  if (warning && warning.textContent !== text) warning.textContent = text;
}

/** A member is stored whole. @param {Record<string, any>} before @param {Record<string, any>} after */
function changedMembers(before, after) {
  const changed = Object.keys({ ...before, ...after }).filter((member) => JSON.stringify(before[member]) !== JSON.stringify(after[member]));
  return Object.fromEntries(changed.map((member) => [member, after[member] ?? null]));
}

/** The changes for store() that turn one state of a record into another. @param {Record<string, any>} before @param {Record<string, any>} after */
export function changesBetween(before, after) {
  /** @type {Record<string, unknown>} */
  const changes = {};
  for (const field of Object.keys({ ...before, ...after })) {
    if (hasMembers(after[field])) changes[field] = changedMembers(Object(before[field]), after[field]);
    else if (before[field] !== after[field]) changes[field] = after[field] ?? null;
  }
  return changes;
}

/** Also when the browser brings the page back, since it has missed the changes meanwhile. @param {() => void} listener */
export function onChangeByOtherTab(listener) {
  addEventListener("storage", listener);
  addEventListener("pageshow", ({ persisted }) => persisted && listener());
}

/** What only this tab sees, until it is closed. Null: there is nothing. @param {string} name @returns {any} */
export const loadForTab = (name) => parsed(() => sessionStorage.getItem(PREFIX + name));

/** @param {string} name @param {unknown} value */
export function storeForTab(name, value) {
  try {
    sessionStorage.setItem(PREFIX + name, JSON.stringify(value));
  } catch {
    // Then a reload opens what a new tab would.
  }
}
