// The built site on a plain static server, and headless Chromium.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import sirv from "sirv";

export const root = fileURLToPath(new URL("../..", import.meta.url));
export const site = process.env.LOCKSTEP_SITE ?? join(root, "build/web/site");
export const native = (...words) =>
  execFileSync(join(root, "build/bin/lockstep"), words, { cwd: root, encoding: "utf8", maxBuffer: 1 << 28 });

export function artefact(name) {
  mkdirSync(join(root, "build/web/artefacts"), { recursive: true });
  return join(root, "build/web/artefacts", name);
}

export const programNamed = (name) => execFileSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).trim();

export async function serveSite() {
  const server = createServer(sirv(site, { dev: true })).listen(0, "127.0.0.1");
  await once(server, "listening");
  return { server, origin: `http://127.0.0.1:${server.address().port}` };
}

export async function startBrowser() {
  const { server, origin } = await serveSite();
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? programNamed("chromium"),
    // Only WebGL needs the emulated GPU, on which drawing a page is slow.
    args: ["--disable-quic", "--use-angle=swiftshader", "--enable-unsafe-swiftshader", "--disable-gpu-compositing", "--disable-gpu-rasterization"],
  });
  /** Errors of any page, and requests to other sites. */
  const faults = [];
  async function newTab(context) {
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    page.on("pageerror", (error) => faults.push(error.stack ?? error.message));
    page.on("response", (response) => response.status() >= 400 && faults.push(`missing: ${response.url()}`));
    page.on("request", (request) => {
      if (!request.url().replace(/^blob:/, "").startsWith(origin)) faults.push(`foreign: ${request.url()}`);
    });
    return page;
  }
  return {
    newTab,
    origin,
    faults,
    version: browser.version(),
    async newPage(options = {}) {
      const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, ...options });
      return newTab(context);
    },
    async close() {
      await browser.close();
      server.close();
    },
  };
}

/** The viewer in a page or frame, used with the real pointer and keyboard. */
export class Viewer {
  gestures = 0;

  constructor(page) {
    this.page = page;
  }

  async open(address) {
    await this.page.goto(address);
    await this.page.waitForFunction(() => globalThis.lockstep !== undefined);
    return this.settle();
  }

  async reload() {
    await this.page.reload();
    await this.page.waitForFunction(() => globalThis.lockstep !== undefined);
    return this.settle();
  }

  /** @param {string} action @param {string} argument */
  async perform(action, argument = "") {
    await this.page.evaluate((words) => lockstep.perform(...words), [action, argument]);
    return this.settle();
  }

  /** Waits until nothing has run in the background for some frames, and returns the status. */
  settle() {
    return this.page.evaluate(async () => {
      for (let calm = 0; calm < 6; calm = lockstep.status().busy ? 0 : calm + 1) await new Promise(requestAnimationFrame);
      return lockstep.status();
    });
  }

  /** In the page's CSS pixels. */
  async box(control) {
    const box = await this.page.evaluate((name) => {
      const area = JSON.parse(lockstep.program.ccall("page_control", "string", ["string"], [name]));
      const canvas = document.getElementById("canvas");
      const { top, width } = canvas.getBoundingClientRect();
      const [x, y, right, bottom] = area?.map((pixels) => (pixels * width) / canvas.width) ?? [];
      return area && { x, y: y + top, width: right - x, height: bottom - y };
    }, control);
    if (!box) throw new Error(`${control} is not on the screen`);
    return box;
  }

  async point(control, across = 0.5, down = 0.5) {
    const box = await this.box(control);
    return { x: box.x + box.width * across, y: box.y + box.height * down };
  }

  async gesture(act) {
    ++this.gestures;
    await act();
    await this.page.waitForTimeout(350); // so that the next click is no double click
    return this.settle();
  }

  async click(control) {
    const { x, y } = await this.point(control);
    return this.gesture(() => this.page.mouse.click(x, y));
  }

  drag(from, to) {
    return this.gesture(async () => {
      await this.page.mouse.move(from.x, from.y);
      await this.page.mouse.down();
      await this.page.mouse.move(to.x, to.y, { steps: 4 });
      await this.settle();
      await this.page.mouse.up();
    });
  }
}
