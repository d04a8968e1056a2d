// "Which TTL do I need?" through its real controls, against the terminal's answers.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import { Viewer, artefact, native, root, startBrowser } from "./browser.js";

const README_QUESTION = ["--ttl", "30s", "--takes", "2s..40s", "--jobs", "20/min"];

let browser;
before(async () => (browser = await startBrowser()));
after(() => browser.close());
afterEach(() => assert.deepEqual(browser.faults.splice(0), []));

const spaced = (text) => text.replace(/\s+/g, " ").trim();

async function assertAnswers(page, ...options) {
  await page.locator("#answer").waitFor();
  const terminal = JSON.parse(native("choose", ...options, "--json"));
  const lead = spaced(await page.locator("#lead").innerText()).toLowerCase();
  for (const sentence of terminal.answer.toLowerCase().replace("price: ", "").split(". ")) assert.ok(lead.includes(sentence), sentence);
  const report = spaced(await page.locator("#answer").innerText());
  const lines = terminal.steps.length > 0 ? [...terminal.steps.map(({ text }) => text), ...terminal.settings] : terminal.causes.map(({ fix }) => fix);
  for (const line of lines) assert.ok(report.includes(spaced(line)), line);
}

async function drop(page, selector, name, text) {
  const dataTransfer = await page.evaluateHandle(([fileName, content]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], fileName));
    return transfer;
  }, [name, text]);
  await page.dispatchEvent(selector, "drop", { dataTransfer });
}

test("the manual's question gets the terminal's answer, with progress, a plot and timelines", async () => {
  const page = await browser.newPage();
  await page.goto(browser.origin);
  await page.getByRole("link", { name: "Choose a TTL" }).click();
  await page.getByRole("button", { name: "Fill in an example" }).click();
  await page.getByRole("button", { name: "Simulate" }).click();
  await page.getByText(/\d+ configurations so far/).waitFor();
  await assertAnswers(page, ...README_QUESTION);
  const points = page.getByRole("group", { name: "Duplicates a month against recovery time" }).getByRole("link");
  const point = await points.first().getAttribute("href");
  assert.ok((await points.count()) > 10);
  await page.screenshot({ path: artefact("choose.png"), fullPage: true });

  const address = await page.getByRole("link", { name: /A lock server crashes/ }).evaluate((link) => link.href);
  await page.getByRole("textbox", { name: "TTL", exact: true }).fill("40s");
  await page.getByText("The form has changed since").waitFor();
  assert.ok(await page.getByRole("button", { name: "Copy link" }).isDisabled());
  const { title, verdict } = await new Viewer(page).open(address);
  assert.match(title, /A lock server crashes/);
  assert.match(verdict, /Data corrupted|[Tt]wo holders/);
  assert.match((await new Viewer(page).open(`${browser.origin}/${point}`)).title, /TTL .*: (a job runs twice|no job ran twice)/);
});

test("a symptom gets the terminal's causes, each with a timeline", async () => {
  const page = await browser.newPage();
  await page.goto(`${browser.origin}/choose.html`);
  await page.getByLabel("Library settings").fill("lockAtMostFor=PT5M");
  await page.getByLabel("What went wrong").fill("ran-twice");
  await page.getByRole("button", { name: "Simulate" }).click();
  await assertAnswers(page, "lockAtMostFor=PT5M", "--symptom", "ran-twice");
  await page.getByRole("link", { name: /A job takes over 5 min/ }).waitFor();
  await page.screenshot({ path: artefact("choose-symptom.png"), fullPage: true });
});

test("dropped files stay in the browser, and the link answers without them on a phone", async () => {
  const page = await browser.newPage();
  await page.goto(`${browser.origin}/choose.html`);
  await page.getByRole("button", { name: "Simulate" }).waitFor();
  const requests = [];
  page.context().on("request", (request) => requests.push(request.url()));
  for (const name of ["jobs.csv", "gc.log"]) await drop(page, "h1", name, readFileSync(join(root, "docs/examples", name), "utf8"));
  await page.getByText("gc.log fills Pause duration.").waitFor();
  await page.getByLabel("Job rate").fill("20/min");
  await page.getByLabel("Job rate").press("Enter");
  const question = ["--jobs", "20/min", "--takes", "docs/examples/jobs.csv", "--pause", "docs/examples/gc.log"];
  await assertAnswers(page, ...question);
  assert.deepEqual(requests, []);

  const phone = await browser.newPage({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  await phone.goto(page.url());
  await assertAnswers(phone, ...question);
  assert.ok(await phone.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing scrolls sideways");
  await phone.screenshot({ path: artefact("choose-phone.png"), fullPage: true });
});

test("mistakes are shown at their fields, as text; Stop and a damaged link give no answer", async () => {
  const page = await browser.newPage();
  await page.goto(`${browser.origin}/choose.html#s1.eNq`);
  await page.getByText("This link cannot be opened: the link is damaged or cut short.").waitFor();
  await page.getByRole("button", { name: "Simulate" }).click();
  await page.getByRole("button", { name: "Stop" }).click();
  await page.getByText("Stopped.").waitFor();
  await page.getByRole("textbox", { name: "TTL", exact: true }).fill("<b>soon</b>");
  await drop(page, "#field-pause", "notes.txt", "nothing here");
  await page.getByRole("button", { name: "Simulate" }).click();
  await page.getByText("No answer: correct the form.").waitFor();
  assert.match(await page.locator("#problem-ttl").innerText(), /<b>soon<\/b>/);
  assert.notEqual(await page.locator("#problem-pause").innerText(), "");
  assert.equal(await page.locator("#answer").isVisible(), false);
});

test("the form shows its loading progress", async () => {
  const page = await browser.newPage();
  await page.addInitScript(() => {
    globalThis.messages = [];
    new MutationObserver(() => globalThis.messages.push(document.getElementById("message")?.textContent)).observe(document, { childList: true, subtree: true });
  });
  await page.goto(`${browser.origin}/choose.html`);
  await page.getByRole("button", { name: "Fill in an example" }).waitFor();
  assert.match(await page.evaluate(() => globalThis.messages.join()), /\d of [\d.]+ MB/);
});
