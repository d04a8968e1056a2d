// No reload and no second tab loses work, and every screen of the viewer has an address.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, test } from "node:test";
import { Viewer, artefact, root, startBrowser } from "./browser.js";

/** @typedef {import("playwright-core").Page} Page */

const ASSIGNMENT = "assignment.html#locks/1-setnx";
const PUZZLE = "viewer.html?puzzle=locks/get-then-set";

const browser = await startBrowser();
/** @type {Page[]} */
const pages = [];
afterEach(async () => {
  for (const page of pages.splice(0)) await page.context().close();
  assert.deepEqual(browser.faults.splice(0), []);
});
after(() => browser.close());

/** In the browser of `other`, or else in a fresh one. @param {Page} [other] */
async function newTab(other) {
  const options = { reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] };
  pages.push(await (other ? browser.newTab(other.context()) : browser.newPage(options)));
  pages.at(-1).setDefaultTimeout(60_000);
  return pages.at(-1);
}

/** @param {string} address @param {Page} [other] */
async function openPage(address, other) {
  const page = await newTab(other);
  await page.goto(`${browser.origin}/${address}`);
  await page.locator("#content").waitFor();
  return page;
}

/** @param {string} address @param {Page} [other] */
async function openViewer(address, other) {
  const viewer = new Viewer(await newTab(other));
  await viewer.open(new URL(address, browser.origin).href);
  return viewer;
}

/** It sees the other tabs' changes late, as a tab on a busy machine does. @param {Page} page */
async function slowDown(page) {
  await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: 6 });
  await page.evaluate(() => {
    const stall = () => {
      for (const until = performance.now() + 40; performance.now() < until; );
    };
    addEventListener("storage", stall, { capture: true });
  });
}

/** Until the tabs have handled each other's changes. @param {Page[]} tabs */
const quiet = (...tabs) =>
  Promise.all(
    tabs.map((tab) =>
      tab.evaluate(async () => {
        let changes = 0;
        addEventListener("storage", () => ++changes);
        for (let seen = -1, rounds = 0; seen !== changes && rounds < 30; ++rounds) {
          seen = changes;
          await new Promise((resolve) => setTimeout(resolve, 500));
        }
      }),
    ),
  );

/** @param {Page} page @returns {Promise<string>} */
const scriptOf = (page) => page.locator(".CodeMirror").evaluate((it) => it.CodeMirror.getValue());
/** @param {Page} page @param {string} script */
const setScript = (page, script) => page.locator(".CodeMirror").evaluate((it, text) => it.CodeMirror.setValue(text), script);

/** @param {Page} page */
async function goToEnd(page) {
  await page.locator(".CodeMirror").click();
  await page.keyboard.press("Control+End");
}

/** All that a student can reach in the editor. @param {Page} page */
async function scriptsOf(page) {
  const scripts = [await scriptOf(page)];
  while (await page.locator("#earlier").isVisible()) {
    await page.locator("#earlier").click();
    if (scripts.includes(await scriptOf(page))) break;
    scripts.push(await scriptOf(page));
  }
  return scripts;
}

/** @param {Viewer} viewer @param {string} action */
async function downloaded(viewer, action, argument = "") {
  const [file] = await Promise.all([viewer.page.waitForEvent("download"), viewer.perform(action, argument)]);
  await file.saveAs(artefact(file.suggestedFilename()));
  return artefact(file.suggestedFilename());
}

/** @param {Viewer} viewer */
async function sharedLink(viewer) {
  await viewer.page.bringToFront();
  await viewer.perform("view.link");
  await viewer.page.getByText("Copied the link").waitFor();
  return viewer.page.evaluate(() => navigator.clipboard.readText());
}

/** @param {Viewer} viewer */
async function solvePuzzle(viewer) {
  for (const action of ["next", "next", "hold", "skip", "skip", "deliver", "next"]) await viewer.perform(`schedule.${action}`);
  assert.equal((await viewer.perform("puzzle.fix", "2")).solved, true);
}

/** The digest of each draft that a new tab offers. @param {Page} other */
async function restorableRuns(other) {
  const viewer = await openViewer("viewer.html#fencing", other);
  const digests = [];
  for (let left = (await viewer.settle()).earlierDrafts.length; left > 0; --left) digests.push((await viewer.perform("draft.restore")).digest);
  return digests.sort();
}

/** @param {{verdict: string, digest: string, buttons: {name: string}[]}} status */
const screenOf = ({ verdict, digest, buttons }) => ({ verdict, digest, hasWayBack: buttons.some(({ name }) => name.includes("compare")) });

test("a slowed second tab undoes no keystroke, and moves no cursor", async () => {
  const tab = await openPage(ASSIGNMENT);
  const slow = await openPage(ASSIGNMENT, tab);
  await slowDown(slow);
  const starter = await scriptOf(tab);
  await goToEnd(tab);
  await tab.keyboard.type("-- the quick brown fox jumps over the lazy dog", { delay: 15 });
  for (let i = 0; i < 13; ++i) await tab.keyboard.press("Backspace", { delay: 15 });
  await Promise.all([slow.reload(), tab.keyboard.type(" a reloading tab", { delay: 15 })]);
  await slow.locator("#content").waitFor();
  await quiet(tab, slow);
  const typed = `${starter}-- the quick brown fox jumps over a reloading tab`;
  assert.deepEqual([await scriptOf(tab), await scriptOf(slow)], [typed, typed]);
  assert.deepEqual(await scriptsOf(await openPage(ASSIGNMENT, tab)), [typed]);
});

test("two tabs that type at once, one of them slowed, lose no keystroke and no solved mark", async () => {
  const tab = await openPage(ASSIGNMENT);
  await setScript(tab, `${readFileSync(join(root, "assignments/solutions/1-setnx.lua"), "utf8")}-- `);
  const slow = await openPage(ASSIGNMENT, tab);
  await slowDown(slow);
  for (const page of [tab, slow]) await goToEnd(page);
  // Each keystroke is a letter that occurs nowhere else.
  const [greek, cyrillic] = ["αβγδεζηθικλμνξοπρστυφχψω", "абвгдежзийклмнопрстуфхцч"];
  await tab.keyboard.press("Control+Enter");
  await Promise.all([tab.keyboard.type(greek, { delay: 30 }), slow.keyboard.type(cyrillic, { delay: 30 })]);
  await tab.locator("#feedback.passed").waitFor();
  await quiet(tab, slow);
  const kept = (await scriptsOf(await openPage(ASSIGNMENT, tab))).join();
  assert.deepEqual([...greek, ...cyrillic].filter((letter) => !kept.includes(letter)), []);
  await tab.goto(browser.origin);
  await tab.locator('a[data-key="assignment/locks/1-setnx"] .solved').waitFor();
});

test("two viewers, one of them slowed, keep one draft each", async () => {
  const one = await openViewer("viewer.html#overrun");
  const slow = await openViewer("viewer.html#overrun", one.page);
  await slowDown(slow.page);
  /** @param {Viewer} viewer @param {number} first */
  const edit = async (viewer, first) => {
    for (let ttl = first; ttl < first + 4; ++ttl) await viewer.perform("lab.set", `/algorithm/ttl=${ttl}s`);
    return (await viewer.settle()).digest;
  };
  const digests = await Promise.all([edit(one, 2), edit(slow, 6)]);
  await quiet(one.page, slow.page);
  // A draft that is open in a tab outlasts being discarded in another.
  await one.perform("draft.discard");
  await quiet(one.page, slow.page);
  assert.equal((await one.settle()).earlierDrafts.length, 1);
  for (const { page } of [one, slow]) await page.goto("about:blank");
  assert.deepEqual(await restorableRuns(one.page), digests.sort());
});

test("a lesson that one tab has solved stays so when a slowed one starts it", async () => {
  const tab = await openPage("lesson.html#locks/expiry");
  const slow = await openPage("lesson.html#locks/expiry", tab);
  await slowDown(slow);
  const options = tab.locator("#options button");
  while (!(await tab.locator("#task").isVisible())) await ((await options.count()) > 0 ? options.first() : tab.locator("#next")).click();
  const [right] = JSON.parse(readFileSync(join(root, "courses/locks/expiry.json"), "utf8")).right[0];
  await tab.getByRole("radio", { name: right, exact: true }).click();
  await tab.getByRole("button", { name: "Test my settings" }).click();
  await tab.getByText("Solved.", { exact: true }).waitFor();
  await slow.locator("#next").click();
  await quiet(tab, slow);
  await tab.reload();
  await tab.locator("#content").waitFor();
  assert.ok(await tab.locator("#task").isVisible());
  await tab.getByText("Solved.", { exact: true }).waitFor();
  const { answers } = await tab.evaluate(async () => (await import("./storage.js")).load("lesson/locks/expiry"));
  assert.equal(Object.keys(answers).length, 1);
  await tab.goto(browser.origin);
  await tab.locator('a[data-key="lesson/locks/expiry"] .solved').waitFor();
});

test("an example replaces no lock, in this tab or another", async () => {
  const tab = await openPage("test.html");
  await setScript(tab, "-- my own lock");
  await tab.locator("#examples").selectOption("redlock.lua");
  await tab.reload();
  await tab.locator("#content").waitFor();
  assert.equal(await scriptOf(tab), "-- my own lock");
  const other = await openPage("test.html", tab);
  await other.locator("#examples").selectOption("redlock.lua");
  await goToEnd(other);
  await other.keyboard.type("-- edited");
  await quiet(tab, other);
  await tab.reload();
  await tab.locator("#content").waitFor();
  assert.deepEqual(await scriptsOf(tab), ["-- my own lock", await scriptOf(other)]);
});

test("a full storage keeps the last script that fitted, and says so", async () => {
  const tab = await openPage(ASSIGNMENT);
  await setScript(tab, "-- fits");
  await tab.evaluate(() => {
    for (let size = 1 << 22, count = 0; size >= 1; ++count) {
      try {
        localStorage.setItem(`filler ${count}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  for (const end of ["one", "two"]) await setScript(tab, `-- ${"too long ".repeat(50)}${end}`);
  assert.match(await tab.locator("#storage").textContent(), /does not store your work/);
  assert.equal(await scriptOf(await openPage(ASSIGNMENT, tab)), "-- fits");
});

test("a reload shows the last version, after Save and after Undo", async () => {
  const viewer = await openViewer("viewer.html#overrun");
  const { digest: original } = await viewer.settle();
  const { digest: edited } = await viewer.perform("lab.set", "/algorithm/ttl=17s");
  await downloaded(viewer, "lab.save", "mine.json");
  assert.doesNotMatch((await viewer.settle()).notice, /saved/);
  const reloaded = await viewer.reload();
  assert.deepEqual([reloaded.digest, reloaded.draft !== "", reloaded.earlierDrafts], [edited, true, []]);
  await viewer.perform("lab.undo");
  assert.equal((await viewer.reload()).digest, original);
});

test("Share and exports give the run that a chart has opened", async () => {
  const viewer = await openViewer("viewer.html#locks-compared");
  const compared = screenOf(await viewer.click("experiment/chart/1/2"));
  assert.match(compared.verdict, /\nRedlock: Data corrupted/);
  for (const [action, words] of [["export.svg", "Data corrupted"], ["page.save", "<h1>Redlock: run"]])
    assert.ok(readFileSync(await downloaded(viewer, action), "utf8").includes(words), action);
  assert.deepEqual(screenOf(await (await openViewer(await sharedLink(viewer))).settle()), compared);
});

test("a run of a chart, the way back from it, New and an invalid TTL survive a reload", async () => {
  const viewer = await openViewer("viewer.html#overrun");
  const assertSurvives = async (name) => {
    const shown = screenOf(await viewer.settle());
    assert.deepEqual(screenOf(await viewer.reload()), shown, name);
  };
  await viewer.perform("experiment.open");
  await assertSurvives("a proposed experiment");
  await viewer.perform("experiment.point", "1");
  await viewer.perform("compare.open", "1");
  await assertSurvives("one run");
  assert.match((await viewer.perform("panel.compare")).verdict, /^Run 1 of/);
  await assertSurvives("all runs");
  await viewer.perform("scenario.new", "discard");
  await assertSurvives("new");
  await viewer.perform("client.add");
  await viewer.perform("lab.set", "/algorithm/ttl=soon");
  await assertSurvives("invalid");
  await viewer.box("lab/problems");
});

test("an upload survives a reload, and the view of a link opens in a fresh browser", async () => {
  const author = await openViewer("viewer.html#new");
  const { digest } = await author.perform("client.add");
  const file = await downloaded(await openViewer(await sharedLink(author)), "view.save");
  const reader = await openViewer("viewer.html#fencing");
  assert.equal((await reader.gesture(() => reader.page.setInputFiles("#files", file))).digest, digest);
  assert.equal((await reader.reload()).digest, digest);
});

test("an upload's failed expectation survives a reload", async () => {
  const file = artefact("unmet.json");
  const clients = { alice: { does: [{ acquire: "job" }, { release: "job" }] } };
  writeFileSync(file, JSON.stringify({ algorithm: "setnx", clients, expect: { sometimes: ["two_holders"] } }));
  const viewer = await openViewer("viewer.html#fencing");
  assert.match((await viewer.gesture(() => viewer.page.setInputFiles("#files", file))).verdict, /^Expectations failed/);
  assert.match((await viewer.reload()).verdict, /^Expectations failed/);
});

test("a saved experiment whose pauses are then removed has expectations that hold", async () => {
  const viewer = await openViewer("viewer.html#new");
  await viewer.perform("client.add");
  await viewer.perform("experiment.open");
  await viewer.perform("experiment.runs", "50");
  await viewer.perform("experiment.random", "pauses");
  const file = await downloaded(viewer, "lab.save", "paused.json");
  assert.match(readFileSync(file, "utf8"), /"sometimes"/);
  await viewer.gesture(() => viewer.page.setInputFiles("#files", file));
  await viewer.perform("experiment.random", "pauses");
  const { status, stdout } = spawnSync(join(root, "build/bin/lockstep"), ["sweep", await downloaded(viewer, "lab.save", "calm.json")], { encoding: "utf8" });
  assert.equal(status, 0, stdout);
});

test("only edits are drafts, each once and with its time", async () => {
  const stranger = await openViewer("viewer.html#gc-pause");
  await stranger.perform("lab.set", "/algorithm/ttl=45s");
  const foreignLink = await sharedLink(stranger);

  const viewer = await openViewer(PUZZLE);
  await solvePuzzle(viewer);
  await viewer.open(foreignLink);
  await viewer.perform("scenario.new", "discard");
  for (let round = 0; round < 3; ++round) {
    await viewer.perform("client.add");
    await sharedLink(viewer);
    await viewer.reload();
  }
  const { digest } = await viewer.settle();
  await viewer.page.goto("about:blank");
  await viewer.open(`${browser.origin}/viewer.html#fencing`);
  const { earlierDrafts, buttons } = await viewer.perform("recent.open");
  assert.equal(earlierDrafts.length, 1);
  assert.equal(buttons.find(({ name }) => name === "draft/restore").label, "A new scenario");
  await viewer.box("draft/time");
  assert.equal((await viewer.click("draft/restore")).digest, digest);
});

test("a solved puzzle stays solved after a reload, and warns if the browser stores nothing", async () => {
  const viewer = new Viewer(await newTab());
  await viewer.page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("refused", "QuotaExceededError");
    };
  });
  await viewer.open(`${browser.origin}/${PUZZLE}`);
  await solvePuzzle(viewer);
  const isWarned = await viewer.page.getByText("does not store your work").isVisible();
  assert.deepEqual({ isWarned, isSolved: (await viewer.reload()).solved }, { isWarned: true, isSolved: true });
});

test("each tab's TTL form keeps its values", async () => {
  const tab = await openPage("choose.html");
  const ttlOf = (/** @type {Page} */ page) => page.getByRole("textbox", { name: "TTL", exact: true });
  await ttlOf(tab).fill("40s");
  const other = await openPage("choose.html", tab);
  assert.equal(await ttlOf(other).inputValue(), "40s");
  await ttlOf(other).fill("5s");
  await tab.reload();
  await tab.locator("#content").waitFor();
  assert.equal(await ttlOf(tab).inputValue(), "40s");
});
