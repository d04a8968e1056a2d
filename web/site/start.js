// The start page: plays a failure on the stage, and marks what the student has solved.
import { element, setText } from "./page.js";
import { drawStage, readSlide } from "./player.js";
import { loadSimulator } from "./simulator.js";
import { load } from "./storage.js";

const READING_MS_PER_LETTER = 30;
const PAUSE_MS = 700;

addEventListener("pageshow", () => {
  for (const link of document.querySelectorAll("a[data-key]")) {
    link.querySelector(".solved")?.remove();
    if (load(link.getAttribute("data-key") ?? "").solved !== true) continue;
    link.append(Object.assign(document.createElement("em"), { className: "solved", textContent: "✓ Solved" }));
  }
});

const program = await loadSimulator();
const { scenario = "" } = element("hero").dataset;
/** @param {string} action */
const perform = (action) => program.ccall("course_perform", null, ["string", "number", "number"], [action, 0, 0]);
let isPlaying = !matchMedia("(prefers-reduced-motion: reduce)").matches;
let started = -Infinity;
let timer = 0;

function draw() {
  clearTimeout(timer);
  const slide = readSlide(program);
  const progress = Math.min(1, (performance.now() - started) / (1000 * slide.seconds + 1));
  drawStage(program, progress, Math.min(element("stage").clientWidth * 1.15, Math.max(300, innerHeight * 0.5)));
  setText("sentence", slide.text);
  setText("play", isPlaying ? "Stop" : "Play");
  element("sentence").className = slide.tone;
  element("stage").ariaLabel = slide.description;
  if (progress < 1) timer = window.setTimeout(() => requestAnimationFrame(draw));
  else if (isPlaying) timer = window.setTimeout(advance, PAUSE_MS + READING_MS_PER_LETTER * slide.text.length);
}

function advance() {
  const { position, size } = readSlide(program);
  perform(position === size - 1 ? "first" : "next");
  if (position === size - 1) perform("next");
  started = performance.now();
  draw();
}

program.ccall("course_open_counterexample", "boolean", ["string", "string"], [scenario, ""]);
element("play").onclick = () => {
  isPlaying = !isPlaying;
  draw();
};
addEventListener("resize", draw);
if (isPlaying) advance();
else perform("failure");
draw();
performance.mark("first-frame");
