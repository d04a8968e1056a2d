// An assignment's page: the statement, a Lua editor whose draft is stored, and Check.
import { connectOpening, createEditor, downloadScript, markLine } from "./editor.js";
import { Grader } from "./grader.js";
import { create, element, findAddressed, idOf, loadCourses, setLink, setText, showMessage, viewerAddress } from "./page.js";
import { playerOfRun } from "./player.js";
import { ScriptDrafts } from "./script-drafts.js";
import { loadSimulator } from "./simulator.js";
import { store } from "./storage.js";

const VERDICTS = { pass: "Passed.", fail: "Not passed.", error: "Not passed: your lock has an error.", defect: "No grade." };

const [program, { courses, reference }] = await Promise.all([loadSimulator(), loadCourses()]);
const grader = new Grader();
const player = playerOfRun(program);
const editor = createEditor(check);
const drafts = new ScriptDrafts(editor);

/** @type {import("./program").Course["assignments"][number]} */
let assignment;
let storageKey = "";
/** The script that the result is about. @type {string | undefined} */
let checkedScript;

/** @param {string} script @param {string} notice */
function replaceDraft(script, notice) {
  drafts.replace(script);
  setText("notice", notice);
}

/** @param {string} state @param {string} verdict @param {string} reason */
function showResult(state, verdict, reason) {
  element("result").hidden = state === "";
  element("feedback").className = state;
  setText("verdict", verdict);
  setText("reason", reason);
  setText("runs", "");
  for (const id of ["player", "viewer", "onward", "outdated"]) element(id).hidden = true;
  markLine(editor, "");
}

async function check() {
  const script = (checkedScript = editor.getValue());
  showResult("running", "Checking…", "");
  /** @param {number} runs */
  const showRuns = (runs) => setText("runs", runs > 1 ? `${runs.toLocaleString("en")} simulated runs` : "");
  const grade = await grader.grade(assignment.exercise, script, "lock.lua", showRuns);
  const passes = grade.result === "pass";
  const reason = passes ? "Your lock met the goal in every run that the search tried. Hand it in as a file or a link." : grade.sentence;
  showResult(passes ? "passed" : "failed", VERDICTS[grade.result], reason);
  showRuns(grade.runs);
  element("feedback").dataset.grade = grade.result;
  element("outdated").hidden = editor.getValue() === script;
  element("onward").hidden = !passes;
  if (passes) store(storageKey, { solved: true });
  if (editor.getValue() === script) markLine(editor, grade.reason);
  const opening = "This run shows it. Step through it; your script stays as it is.";
  if (grade.counterexample && program.ccall("course_open_counterexample", "boolean", ["string", "string"], [grade.counterexample, opening])) {
    setLink("viewer", viewerAddress(program, grade.counterexample));
    element("player").hidden = false;
    player.show({ moves: false });
  }
  element("feedback").scrollIntoView({ block: "nearest" });
}

async function copyLink() {
  const address = editor.getValue() && viewerAddress(program, assignment.exercise, editor.getValue());
  if (!address) return setText("notice", "This script has no link. Download it instead.");
  const field = /** @type {HTMLInputElement} */ (element("link"));
  Object.assign(field, { hidden: false, value: address }).select();
  try {
    await navigator.clipboard.writeText(address);
    setText("notice", "Copied the link. It contains your script as it is now.");
  } catch {
    setText("notice", "Copy the link below. It contains your script as it is now.");
  }
}

function openAddressed() {
  grader.cancel();
  const found = findAddressed(courses, "assignments");
  if (!found) return showMessage("This address names no assignment. Choose one under “All lessons”.");
  const { course, index } = found;
  assignment = course.assignments[index];
  storageKey = `assignment/${idOf(course, assignment)}`;
  checkedScript = undefined;
  showMessage("");
  document.title = `${assignment.title} · Lockstep`;
  setText("place", `Assignment ${index + 1} of ${course.assignments.length}`);
  setText("title", assignment.title);
  element("statement").innerHTML = assignment.statement;
  element("graded").replaceChildren(...assignment.graded.map((sentence) => create("li", {}, sentence)));
  const statement = (element("statement").textContent ?? "").replace(/\s+/g, " ");
  element("rules").hidden = assignment.graded.every((sentence) => statement.includes(sentence));
  const next = course.assignments[index + 1];
  setText("onward", next ? `${next.title} →` : "That was the last assignment. Back to the course →");
  setLink("onward", next ? `#${idOf(course, next)}` : "index.html");
  showResult("", "", "");
  drafts.open(storageKey, assignment.starter);
  editor.refresh();
  scrollTo(0, 0);
  element("title").focus();
  grader.prepare();
}

connectOpening(replaceDraft, (notice) => setText("notice", notice));
element("check").onclick = check;
element("download").onclick = () => downloadScript(editor.getValue(), `${assignment.name}.lua`);
element("share").onclick = copyLink;
element("starter").onclick = () => replaceDraft(assignment.starter, "This is the starter. “Earlier draft” brings your script back.");
editor.on("change", () => {
  setText("notice", "");
  element("link").hidden = true;
  element("outdated").hidden = checkedScript === undefined || checkedScript === editor.getValue();
});
element("reference").innerHTML = reference;
addEventListener("hashchange", openAddressed);
openAddressed();
performance.mark("first-frame");
