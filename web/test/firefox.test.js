// A lesson and an assignment in the system's Firefox, which Playwright cannot drive.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import puppeteer from "puppeteer-core";
import { artefact, programNamed, root, serveSite } from "./browser.js";

let browser, page, served;
const errors = [];
before(async () => {
  served = await serveSite();
  browser = await puppeteer.launch({ browser: "firefox", executablePath: process.env.FIREFOX ?? programNamed("firefox-esr"), timeout: 120_000 });
  page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  page.on("pageerror", (error) => errors.push(error.message));
});
after(async () => {
  await browser?.close();
  served.server.close();
});

const shown = (selector) => page.waitForSelector(selector, { visible: true });
const textOf = (selector) => page.$eval(selector, (it) => it.textContent);

async function click(selector) {
  const control = await shown(selector);
  await control.evaluate((it) => it.scrollIntoView({ block: "center" }));
  await control.click();
}

test("Firefox: a lesson at a phone's size, from the start page to the next lesson, and a reload", async () => {
  await page.setViewport({ width: 390, height: 844 });
  await page.goto(served.origin);
  await click('a[href$="/expiry"]');
  await shown("#stage svg");
  while (await page.$eval("#task", (it) => it.hidden)) await page.keyboard.press((await page.$("#options button")) ? "3" : "ArrowRight");
  await click("#test");
  await shown("#feedback.failed");
  await click("label:nth-of-type(5)");
  await click("#test");
  await shown("#feedback.passed");
  await page.screenshot({ path: artefact("firefox-lesson.png") });
  await page.reload();
  await click("#onward");
  await page.waitForFunction(() => document.getElementById("title").textContent === "Setting the TTL");
  assert.deepEqual(errors, []);
});

test("Firefox: Check fails the starter with a counterexample, and passes the solution", async () => {
  await page.setViewport({ width: 1366, height: 768 });
  await page.goto(`${served.origin}/assignment.html#locks/1-setnx`);
  await click("#check");
  await shown("#feedback.failed");
  await click("#next");
  assert.match(await textOf("#sentence"), /GET at line 4 finds no key/);
  await page.screenshot({ path: artefact("firefox-assignment.png") });
  const solution = readFileSync(join(root, "assignments/solutions/1-setnx.lua"), "utf8");
  await page.$eval(".CodeMirror", (it, text) => it.CodeMirror.setValue(text), solution);
  await click("#check");
  await shown("#feedback.passed");
  assert.deepEqual(errors, []);
});
