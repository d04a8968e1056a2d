// Grades beside the page, which therefore never freezes.
import { loadSimulator } from "./simulator.js";

const REPORT_EVERY_MS = 200;
let reported = 0;

const loading = loadSimulator({
  onRuns(runs) {
    if (performance.now() - reported < REPORT_EVERY_MS) return;
    reported = performance.now();
    postMessage({ runs });
  },
});

addEventListener("message", async ({ data }) => {
  try {
    postMessage({ grade: JSON.parse((await loading).ccall("course_grade", "string", ["string", "string", "string"], data)) });
  } catch (error) {
    postMessage({ problem: String(error) });
  }
});
