// "Which TTL do I need?": the form of `lockstep choose` and its answer. Files go to the worker and nowhere else.
import { Background } from "./background.js";
import { create, element, setText, showMessage } from "./page.js";
import { load, loadForTab, store, storeForTab } from "./storage.js";

const FILE_BYTES_MAX = 256 << 20;
const RECORD = "choose";

const background = new Background();
/** @type {{fields: import("./program").Field[], example: import("./program").Form}} */
const { fields, example } = await background.call("choose_fields", [], { onLoading: (text) => setText("message", text) });
/** @type {import("./program").Form} */
let form = storedForm() ?? { ...example, system: {} };
/** By name. @type {Map<string, File>} */
const files = new Map();
/** @type {import("./program").Answer | undefined} */
let answer;
/** The form that is being answered or has been, as JSON. */
let asked = "";
let chooserKey = "";
/** Files are taken one after the other. */
let taking = Promise.resolve();

/** This tab's, or else the last one that was filled in. @returns {import("./program").Form | undefined} */
function storedForm() {
  const stored = loadForTab(RECORD) ?? load(RECORD).last?.form;
  return stored?.system && stored.measured ? stored : undefined;
}

/** After a change by the user. The address may be that of an earlier answer, which a reload would bring back. */
function keepForm() {
  storeForTab(RECORD, form);
  store(RECORD, { last: { form } });
  if (location.hash !== "") history.replaceState(null, "", location.pathname);
}

/** @param {string} key */
const inputOf = (key) => /** @type {HTMLInputElement} */ (element(`field-${key}`));

/** @param {import("./program").Field} field */
function createField({ key, label, help, placeholder, choices, isMain, takesFile, takesLines }) {
  const input = create(takesLines ? "textarea" : "input", { id: `field-${key}`, title: help, placeholder: placeholder || " ", spellcheck: false, autocapitalize: "off" });
  input.setAttribute("aria-describedby", `problem-${key} help-${key}`);
  if (choices.length > 0) input.setAttribute("list", `choices-${key}`);
  input.oninput = () => {
    form.system[key] = inputOf(key).value.trim();
    if (form.system[key] === "") delete form.system[key];
    delete form.measured[key];
    setText(`problem-${key}`, "");
    inputOf(key).ariaInvalid = "false";
    noteChange();
    keepForm();
  };
  const choose = () => {
    chooserKey = key;
    element("file").click();
  };
  const field = create(
    "div",
    { className: isMain ? "field main" : "field" },
    create("label", { htmlFor: input.id }, label),
    create("div", {}, input, takesFile ? create("button", { type: "button", ariaLabel: `File for ${label}`, onclick: choose }, "File") : ""),
    create("datalist", { id: `choices-${key}` }, ...choices.map((value) => create("option", { value }))),
    create("p", { id: `problem-${key}`, className: "problem" }),
    create("p", { id: `help-${key}`, className: "quiet" }, help),
  );
  if (takesFile) field.dataset.fileKey = key;
  return field;
}

function noteChange() {
  const isOutdated = asked !== "" && asked !== JSON.stringify(form) && !answer?.problems.length;
  setText("outdated", isOutdated ? "The form has changed since. Simulate again." : "");
  element("share").toggleAttribute("disabled", isOutdated);
  element("example").hidden = Object.keys(form.system).length > 0;
}

/** @param {import("./program").Form} next */
function fill(next) {
  form = next;
  for (const { key } of fields) inputOf(key).value = form.system[key] ?? "";
  noteChange();
}

/** @param {{key: string, text: string}[]} problems */
function showProblems(problems) {
  for (const { key } of fields) {
    const own = problems.filter((problem) => problem.key === key);
    setText(`problem-${key}`, own.map(({ text }) => text).join("\n"));
    inputOf(key).ariaInvalid = String(own.length > 0);
  }
  const general = problems.filter(({ key }) => !fields.some((field) => field.key === key));
  if (problems.length > 0) setText("state", ["No answer: correct the form.", ...general.map(({ text }) => text)].join(" "));
}

/** @param {Record<string, string>} links */
function linkPoints(links) {
  const plot = element("report").querySelector("svg");
  for (const title of element("report").querySelectorAll("svg title")) {
    const [point, fragment] = [title.parentElement, links[title.textContent ?? ""]];
    if (!point || !fragment) continue;
    const link = document.createElementNS("http://www.w3.org/2000/svg", "a");
    link.setAttribute("href", `viewer.html${fragment}`);
    link.setAttribute("target", "_blank");
    plot?.append(link);
    link.append(point);
  }
  plot?.setAttribute("role", "group");
  plot?.parentElement?.after(create("p", { className: "quiet" }, "Each point opens a timeline."));
}

/** The program has escaped all text in the report. @param {import("./program").Answer} shown */
function showAnswer({ report, narrowPlot, pointLinks, causes }) {
  element("report").innerHTML = report.slice(report.search(/<h1>|<p>/));
  // The lead is all up to the plot, or to the assumptions where there is none.
  const parts = [...element("report").children];
  const isLead = (/** @type {Element} */ part) => part.tagName !== "H2" || part.nextElementSibling?.tagName === "OL";
  const lead = parts.slice(0, parts.findIndex((part) => !isLead(part)));
  const first = lead.find(({ tagName }) => tagName === "H1");
  element("lead").replaceChildren(...lead.map((part) => (part === first ? create("h2", {}, part.textContent ?? "") : part)));
  first?.remove();
  element("settings").replaceChildren(...(narrowPlot ? parts.slice(parts.map(({ tagName }) => tagName).lastIndexOf("H2")) : []));
  element("answer").hidden = false;
  const plot = element("report").querySelector("svg");
  if (plot && element("report").clientWidth < 600) plot.outerHTML = narrowPlot;
  linkPoints(pointLinks);
  /** @param {import("./program").Answer["causes"][number]} cause */
  const item = ({ text, link }) => create("li", {}, link ? create("a", { href: `viewer.html${link}`, target: "_blank" }, text) : text);
  element("causes").replaceChildren(
    causes.length > 0 ? create("h2", {}, "Causes: each opens a timeline") : "",
    ...[...new Set(causes.map(({ group }) => group))].flatMap((group) => [
      create("h3", {}, group),
      create("ul", {}, ...causes.filter((cause) => cause.group === group).map(item)),
    ]),
  );
}

/** @param {string} state */
function stop(state) {
  background.cancel();
  element("progress").hidden = true;
  if (!answer) asked = "";
  noteChange();
  setText("state", state);
}

async function ask() {
  await taking;
  answer = undefined;
  stop("Simulating…");
  asked = JSON.stringify(form);
  for (const id of ["shared", "count"]) setText(id, "");
  showProblems([]);
  element("answer").hidden = true;
  element("progress").hidden = false;
  element("progress").scrollIntoView({ block: "nearest" });
  history.replaceState(null, "", location.pathname);
  try {
    const named = [...files.values()].filter(({ name }) => asked.includes(JSON.stringify(name).slice(1, -1)));
    const onProgress = (/** @type {number} */ count) => setText("count", `${count} configurations so far`);
    answer = /** @type {import("./program").Answer} */ (await background.call("choose_answer", [asked], { files: named, onProgress }));
  } catch (error) {
    return stop(`No answer. The simulator has stopped: ${error}`);
  }
  stop("");
  showProblems(answer.problems);
  if (answer.problems.length > 0) return /** @type {HTMLElement | null} */ (document.querySelector('[aria-invalid="true"]'))?.focus();
  showAnswer(answer);
  history.replaceState(null, "", answer.link || location.pathname);
  element("lead").scrollIntoView({ block: "nearest" });
}

/** @param {File[]} dropped @param {string} key */
async function takeFiles(dropped, key) {
  if (!element("progress").hidden) stop("Stopped, since the form has changed.");
  const names = dropped.map(({ name }) => name);
  let taken;
  try {
    if (dropped.some(({ size }) => size > FILE_BYTES_MAX)) throw new Error("a file may have at most 256 MiB");
    taken = await background.call("choose_take_files", [JSON.stringify(form), JSON.stringify(names), key], { files: dropped });
    for (const file of dropped) files.set(file.name, file);
    if (asked !== "") asked += " "; // a new file of the same name is a change too
    fill(taken.form);
    keepForm();
  } catch (error) {
    taken = { notice: `Cannot read ${names.join(", ")}: ${error instanceof Error ? error.message : error}`, hasProblem: true };
  }
  setText("notice", taken.notice);
  element("notice").className = taken.hasProblem ? "problem" : "";
}

async function openAddress() {
  if (location.hash === "") return;
  stop("");
  const opened = await background.call("choose_open_link", [location.hash.slice(0, 1 << 20)]);
  if (opened.form) {
    fill(opened.form);
    storeForTab(RECORD, form);
    return ask();
  }
  element("answer").hidden = true;
  setText("state", `This link cannot be opened: ${opened.problem}.`);
}

async function share() {
  if (!answer?.link) return setText("shared", answer?.linkNote ?? "");
  const copying = navigator.clipboard?.writeText(location.origin + location.pathname + answer.link) ?? Promise.reject();
  const outcome = await copying.then(() => "Copied.", () => "The link is in the address bar.");
  setText("shared", `${outcome} ${answer.linkNote}`);
}

function download() {
  const href = URL.createObjectURL(new Blob([answer?.report ?? ""], { type: "text/html" }));
  create("a", { href, download: "lock-report.html" }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** @param {FileList | null | undefined} list @param {string} key */
function queueFiles(list, key) {
  const dropped = [...(list ?? [])];
  if (dropped.length > 0) taking = taking.then(() => takeFiles(dropped, key));
}

element("fields").append(...fields.map(createField));
element("form").onsubmit = (event) => {
  event.preventDefault();
  ask();
};
element("more").onclick = () => {
  const showsAll = element("form").classList.toggle("all");
  Object.assign(element("more"), { textContent: showsAll ? "Fewer fields" : "More fields", ariaExpanded: String(showsAll) });
};
element("example").onclick = () => {
  fill(structuredClone(example));
  keepForm();
  element("ask").focus();
};
element("stop").onclick = () => stop("Stopped.");
element("share").onclick = share;
element("download").onclick = download;
const chooser = /** @type {HTMLInputElement} */ (element("file"));
chooser.onchange = () => {
  queueFiles(chooser.files, chooserKey);
  chooser.value = "";
};
addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  const field = event.target instanceof Element ? event.target.closest("[data-file-key]") : null;
  queueFiles(event.dataTransfer.files, field?.getAttribute("data-file-key") ?? "");
});
addEventListener("hashchange", openAddress);
fill(form);
showMessage("");
openAddress();
