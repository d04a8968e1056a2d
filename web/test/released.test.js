// What the site of a release left in a student's browser opens whole.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Viewer, native, root, startBrowser } from "./browser.js";

const fileOf = (release) => join(root, "tests/released", release, "storage.json");
const releases = readdirSync(join(root, "tests/released")).filter((name) => existsSync(fileOf(name)));
assert.ok(releases.length > 0);

let browser;
before(async () => {
  browser = await startBrowser();
});
after(async () => {
  await browser.close();
  assert.deepEqual(browser.faults, []);
});

for (const release of releases) {
  const stored = JSON.parse(readFileSync(fileOf(release), "utf8"));
  const entries = (kind) =>
    Object.entries(stored)
      .filter(([key]) => key.startsWith(`lockstep.v1.${kind}/`))
      .map(([key, text]) => ({ id: key.slice(key.indexOf("/") + 1), value: JSON.parse(text) }));

  async function newPage(context) {
    const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
    const storageState = { cookies: [], origins: [{ origin: browser.origin, localStorage }] };
    const page = await browser.newPage({ reducedMotion: "reduce", storageState });
    context.after(() => page.context().close());
    return page;
  }

  test(`${release}: the start page marks what was solved`, async (context) => {
    const page = await newPage(context);
    await page.goto(browser.origin);
    await page.locator(".solved").first().waitFor();
    const marked = await page.locator("a:has(.solved)").evaluateAll((links) => links.map((it) => `lockstep.v1.${it.dataset.key}`));
    assert.deepEqual(marked.sort(), Object.keys(stored).filter((key) => JSON.parse(stored[key]).solved).sort());
  });

  test(`${release}: lessons open where the student left them`, async (context) => {
    const page = await newPage(context);
    assert.ok(entries("lesson").length >= 12);
    for (const { id, value } of entries("lesson")) {
      await page.goto("about:blank");
      await page.goto(`${browser.origin}/lesson.html#${id}`);
      await page.waitForFunction(() => performance.getEntriesByName("first-frame").length > 0);
      assert.equal(await page.locator("#task").isVisible(), value.at_task, id);
      if (value.tested) await page.getByText(value.solved ? "Solved." : "Not yet.", { exact: true }).waitFor();
      // The page has stored what it restored.
      const now = await page.evaluate(async (name) => (await import("./storage.js")).load(name), `lesson/${id}`);
      const { slide, ...kept } = value;
      for (const field of Object.keys(kept)) assert.deepEqual(now[field], kept[field], `${id}: ${field}`);
      // A slide's number has become its event.
      assert.equal(Boolean(now.place.after) || now.place.slides > 0, slide > 0, `${id}: place`);
    }
  });

  test(`${release}: assignments have their drafts`, async (context) => {
    const page = await newPage(context);
    const script = () => page.locator(".CodeMirror").evaluate((it) => it.CodeMirror.getValue());
    assert.ok(entries("assignment").some(({ value }) => value.earlier?.length > 0));
    for (const { id, value } of entries("assignment")) {
      await page.goto("about:blank");
      await page.goto(`${browser.origin}/assignment.html#${id}`);
      await page.locator(".cm-keyword").first().waitFor();
      assert.equal(await script(), value.draft);
      for (const draft of [...(value.earlier ?? [])].reverse()) {
        await page.getByRole("button", { name: "Earlier draft" }).click();
        assert.equal(await script(), draft);
      }
    }
  });

  if (stored["lockstep.v1.test"])
    test(`${release}: "Test a lock" has its draft`, async (context) => {
      const page = await newPage(context);
      await page.goto(`${browser.origin}/test.html`);
      await page.locator(".cm-keyword").first().waitFor();
      const script = await page.locator(".CodeMirror").evaluate((it) => it.CodeMirror.getValue());
      assert.equal(script, JSON.parse(stored["lockstep.v1.test"]).draft);
    });

  test(`${release}: the viewer restores unsaved edits`, async (context) => {
    const viewer = new Viewer(await newPage(context));
    await viewer.open(`${browser.origin}/viewer.html#fencing`);
    const { digest } = JSON.parse(native("run", "overrun", "--with", "/algorithm/ttl=20s", "--with", "/expect={}", "--json"));
    assert.equal((await viewer.click("draft/restore")).digest, digest);
    for (const link of JSON.parse(stored["lockstep.v1.viewer"]).drafts.slice(0, -1).reverse()) {
      const restored = await viewer.perform("draft.restore");
      assert.equal(restored.digest, (await new Viewer(await newPage(context)).open(`${browser.origin}/viewer.html${link}`)).digest);
      assert.ok(restored.unsaved);
    }
  });
}
