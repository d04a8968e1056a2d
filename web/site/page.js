// What the pages share, the viewer aside.

/** @param {string} id */
export const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {string} tag @param {object} properties @param {(Node | string)[]} children */
export function create(tag, properties = {}, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/** Leaves equal text alone, so that a screen reader does not repeat it. @param {string} id @param {string} text */
export function setText(id, text) {
  if (element(id).textContent !== text) element(id).textContent = text;
}

/** Hides the link if there is no address. @param {string} id @param {string} address */
export function setLink(id, address) {
  element(id).setAttribute("href", address);
  element(id).hidden = address === "";
}

/** Instead of the page's content; empty: shows that again. @param {string} text */
export function showMessage(text) {
  element("message").textContent = text;
  element("message").hidden = text === "";
  element("content").hidden = text !== "";
}

/** @returns {Promise<{courses: import("./program").Course[], reference: string, examples: Record<string, string>}>} */
export const loadCourses = async () => (await fetch("courses.json")).json();

/** "locks/expiry" @param {{name: string}} course @param {{name: string}} part */
export const idOf = (course, part) => [course.name, part.name].map(encodeURIComponent).join("/");

/** The course, and the index in it, that the address names. @param {import("./program").Course[]} courses @param {"lessons" | "assignments"} kind */
export function findAddressed(courses, kind) {
  for (const course of courses) {
    const index = course[kind].findIndex((part) => location.hash === "" || location.hash === `#${idOf(course, part)}`);
    if (index >= 0) return { course, index };
  }
  return undefined;
}

/** @param {import("./program").Program} program @param {string} scenario */
export function viewerAddress(program, scenario, lua = "") {
  const fragment = program.ccall("course_link", "string", ["string", "string"], [scenario, lua]);
  return fragment && new URL(`viewer.html${fragment}`, location.href).href;
}

/** @param {unknown} error */
const stopFor = (error) => showMessage(`Lockstep has stopped: ${error instanceof Error ? error.message : error}. Reload the page.`);
addEventListener("error", (event) => event.error && stopFor(event.error));
addEventListener("unhandledrejection", (event) => stopFor(event.reason));
