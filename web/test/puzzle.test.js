// A puzzle on a phone, by touch, and by keyboard.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { Viewer, artefact, startBrowser } from "./browser.js";

const browser = await startBrowser();
after(() => browser.close());

test("a puzzle is solved by taps, survives a reload, is remembered, and leads to the next", async () => {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, hasTouch: true });
  const viewer = new Viewer(page);
  const tap = async (control) => {
    assert.ok((await viewer.box(control)).height >= 39.9, control);
    const { x, y } = await viewer.point(control);
    return viewer.gesture(() => page.touchscreen.tap(x, y));
  };
  await page.goto(`${browser.origin}/index.html`);
  await viewer.open(await page.locator(".puzzles a").first().evaluate((link) => link.href));
  for (const control of ["next", "next", "hold/Alice>Redis", "skip", "skip", "deliver/Alice>Redis"]) await tap(`by-hand/${control}`);
  assert.match((await tap("by-hand/next")).sentence, /mutual exclusion is violated/);
  assert.equal((await tap("puzzle/fix/1")).solved, false);
  await page.reload();
  await page.waitForFunction(() => globalThis.lockstep !== undefined);
  assert.match((await viewer.settle()).sentence, /mutual exclusion is violated/);
  assert.equal((await tap("puzzle/fix/2")).solved, true);
  await page.screenshot({ path: artefact("puzzle-phone.png") });
  const { x, y } = await viewer.point("puzzle/onward");
  await page.touchscreen.tap(x, y);
  await page.waitForURL(/puzzle=locks\/setnx-then-expire/);
  await page.goto(`${browser.origin}/index.html`);
  await page.locator(".puzzles li:first-child .solved").waitFor();
  assert.equal(await page.locator(".solved").count(), 1);
  assert.deepEqual(browser.faults, []);
});

test("a puzzle is text with named moves, and is solved by keyboard", async () => {
  const page = await browser.newPage();
  const viewer = new Viewer(page);
  const press = (key) => viewer.gesture(() => page.keyboard.press(key));
  const choose = async (name) => {
    for (let tabs = 0; (await viewer.settle()).focus !== name; ++tabs) {
      assert.ok(tabs < 60, `Tab does not reach ${name}`);
      await page.keyboard.press("Tab");
    }
    return press("Enter");
  };
  await viewer.open(`${browser.origin}/viewer.html?puzzle=locks/get-then-set`);
  assert.match(await page.locator("#text-task").textContent(), /You may hold/);
  assert.match(await page.locator("#text-code").textContent(), /function acquire[^]*\(current line\)/);
  assert.equal(await page.getByRole("button", { name: "Hold GET from Alice to Redis" }).count(), 1);
  assert.equal(await page.getByRole("slider", { name: "Cursor" }).count(), 1);
  for (const key of ["ArrowRight", "ArrowRight", "h", "n", "n", "d", "ArrowRight"]) await press(key);
  assert.equal((await choose("puzzle/fix/2")).solved, true);
  assert.match(await page.locator("#text-task").textContent(), /Solved/);
  assert.deepEqual(browser.faults, []);
});
