// Size, time to the first frame, speed beside the native program, and the longest gap between frames during a search.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { Viewer, native, site, startBrowser } from "./browser.js";

/** @param {() => number | Promise<number>} measure The median of five. */
async function median(measure) {
  const values = [];
  for (let i = 0; i < 5; ++i) values.push(await measure());
  return values.sort((a, b) => a - b)[2];
}

/** In milliseconds. @param {() => unknown} work */
async function timed(work) {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

const files = readdirSync(site).filter((name) => name.includes("."));
const bytes = files.reduce((sum, name) => sum + gzipSync(readFileSync(join(site, name))).length, 0);
console.log(`gzipped: ${(bytes / 1e6).toFixed(2)} MB`);

const browser = await startBrowser();
console.log(`Chromium ${browser.version}`);
const firstFrame = await median(async () => {
  const page = await browser.newPage();
  await new Viewer(page).open(`${browser.origin}/viewer.html#gc-pause`);
  const time = await page.evaluate(() => performance.getEntriesByName("first-frame")[0].startTime);
  await page.context().close();
  return time;
});
console.log(`first frame with a timeline, empty cache: ${firstFrame.toFixed(0)} ms`);

const form = await browser.newPage();
await form.goto(`${browser.origin}/choose.html`);
await form.getByRole("button", { name: "Fill in an example" }).click();
const answer = async () => {
  await form.getByRole("button", { name: "Simulate" }).click();
  await form.locator("#progress").waitFor();
  await form.locator("#answer").waitFor();
};
console.log(`the manual's question in the form: ${(await median(() => timed(answer))).toFixed(0)} ms`);

const page = await browser.newPage();
await new Viewer(page).open(`${browser.origin}/viewer.html#raft-calm`);
for (const [name, runs] of Object.entries({ fencing: 10_000, "redlock-calm": 200, "raft-calm": 100 })) {
  const run = (/** @type {unknown[]} */ values) =>
    lockstep.program.ccall("page_digest", "string", ["string", "number"], values);
  const web = await median(() => timed(() => page.evaluate(run, [name, runs])));
  const here = await median(() => timed(() => native("sweep", name, "--runs", String(runs), "--jobs", "1")));
  console.log(`${name}, ${runs} runs: ${web.toFixed(0)} ms, native sweep ${here.toFixed(0)} ms: ${(here / web).toFixed(2)} of its speed`);
}

const longestGap = () =>
  page.evaluate(async () => {
    let longest = 0;
    for (let last = performance.now(), end = last + 5000; last < end; last = performance.now()) {
      await new Promise(requestAnimationFrame);
      longest = Math.max(longest, performance.now() - last);
    }
    return longest.toFixed(0);
  });
await page.evaluate(() => lockstep.perform("lab.find-failure"));
console.log(`longest gap between frames in 5 s of "Find a failure": ${await longestGap()} ms`);
await page.evaluate(() => void setTimeout(() => (location.hash = "flash-sale-token"), 500));
console.log(`the same while the catalogue's longest run opens: ${await longestGap()} ms`);
await browser.close();
