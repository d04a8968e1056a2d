// Small jobs whose results must be the same in a simulated process as outside.
// node jobs.js SOCKET prints those results, with the Redis on that Unix socket.
"use strict";
const crypto = require("node:crypto");
const { once } = require("node:events");
const fs = require("node:fs");
const net = require("node:net");
const timers = require("node:timers/promises");
const { isDeepStrictEqual } = require("node:util");

const outcomeOf = (action) => (async () => action())().catch(({ name, code }) => ({ name, code }));

const runtime = {
  dates() {
    class Birthday extends Date {}
    const format = new Intl.DateTimeFormat("en", { year: "numeric" });
    const year = String(new Date().getFullYear());
    return {
      plain: [new Date().constructor === Date, Reflect.ownKeys(new Date()), Date.name, Object.keys(Date), typeof Date()],
      copied: isDeepStrictEqual(structuredClone({ at: new Date(5) }), { at: new Date(5) }),
      derived: [new Birthday() instanceof Birthday, new Date() instanceof Birthday],
      formatted: [format.format() === year, format.formatToParts()[0].value === year],
      temporal: globalThis.Temporal && Math.abs(globalThis.Temporal.Now.instant().epochMilliseconds - Date.now()) < 60000,
    };
  },

  async timers() {
    const fired = [];
    if (Symbol.dispose) for (const start of [setTimeout, setImmediate]) start(() => fired.push("disposed"))[Symbol.dispose]();
    for await (const tick of timers.setInterval(2, "tick")) if (fired.push(tick) === 3) break;
    const signal = AbortSignal.timeout(1);
    return {
      fired,
      aborted: await outcomeOf(() => timers.setTimeout(60000, 1, { signal })),
      abortedBefore: await outcomeOf(() => timers.setInterval(1, 1, { signal }).next()),
      reason: [signal.reason.name, signal.reason instanceof DOMException],
      noCallback: await outcomeOf(() => setTimeout(1)),
    };
  },

  async "files, variables and random numbers"() {
    const file = fs.openSync(__filename);
    const read = (...args) => new Promise((resolve) => fs.read(file, ...args, (_, size, bytes) => resolve(bytes.toString("utf8", 0, size))));
    process.env.PORT = 80;
    const results = [await read({ buffer: Buffer.alloc(8) }), (await read()).length, process.env.PORT, await outcomeOf(() => crypto.randomInt(0))];
    fs.closeSync(file);
    return results;
  },

  async sockets(connection) {
    const socket = net.connect(connection);
    const states = [socket.readyState, socket.pending];
    await once(socket, "connect");
    socket.write("*1\r\n$4\r\nPING\r\n");
    states.push(String(await once(socket, "data")), socket.readyState, socket.bytesWritten, socket.bytesRead, typeof socket.address());
    socket.destroySoon();
    await once(socket, "close");
    return [...states, socket.readyState];
  },

  async bytes(connection) {
    const redis = new (require("ioredis"))(connection);
    const all = Buffer.from(Array.from({ length: 256 }, (_, byte) => 255 - byte));
    await redis.set(all, all);
    const results = [await redis.getBuffer(all), await redis.evalBuffer("return KEYS[1]", 1, all), await redis.del(all)];
    await redis.quit();
    return results;
  },
};

const packages = {
  async zod() {
    const { z } = require("zod");
    const Order = z.object({
      id: z.uuid(),
      at: z.coerce.date().max(new Date()),
      items: z.array(z.object({ count: z.int().positive().default(1) })).min(1),
      coupon: z.string().refine(async (code) => (await timers.setTimeout(1, code)) !== "used", "used up").optional(),
    });
    const valid = await Order.parseAsync({ id: crypto.randomUUID(), at: "2001-02-03", items: [{}], coupon: "new" });
    const invalid = await Order.safeParseAsync({ id: "1", at: "never", items: [], coupon: "used" });
    return [valid.at, valid.items, invalid.error instanceof z.ZodError, z.prettifyError(invalid.error)];
  },

  async axios() {
    const axios = require("axios");
    const requests = [];
    async function adapter(config) {
      requests.push([config.method, axios.getUri(config), config.headers.get("authorization"), config.headers.getContentType(), config.data]);
      await timers.setTimeout(5);
      const response = { status: requests.length === 1 ? 503 : 200, data: '{"paid": true}', headers: {}, config };
      if (config.validateStatus(response.status)) return response;
      throw new axios.AxiosError("unavailable", "ERR_BAD_RESPONSE", config, null, response);
    }
    const api = axios.create({ adapter, baseURL: "https://bank.invalid/v1", timeout: 1000 });
    api.interceptors.request.use((config) => Object.assign(config, { headers: config.headers.set("authorization", "Bearer a") }));
    api.interceptors.response.use(undefined, (error) => (error.response?.status === 503 ? api(error.config) : Promise.reject(error)));
    const { data } = await api.post("/charges", { at: new Date(0) }, { params: { ids: [1, 2], since: new Date(0) } });
    await api.put("/form", new URLSearchParams({ name: "é" }));
    return [data, requests, await outcomeOf(() => api.get("/late", { signal: AbortSignal.abort() }))];
  },

  async BullMQ(connection) {
    const { Queue, Worker } = require("bullmq");
    const queue = new Queue("payouts", { connection });
    await queue.add("late", { amount: 1 }, { delay: 50 });
    await queue.add("flaky", { amount: 2 }, { attempts: 2, backoff: 10, jobId: "once" });
    await queue.add("flaky", { amount: 3 }, { jobId: "once" });
    async function pay(job) {
      if (job.name === "flaky" && job.attemptsMade === 0) throw new Error("declined");
      await job.updateProgress(50);
      return job.data.amount * 100;
    }
    const worker = new Worker("payouts", pay, { connection });
    while ((await queue.getCompletedCount()) < 2) await timers.setTimeout(20);
    const jobs = (await queue.getCompleted()).map((job) => [job.name, job.returnvalue, job.attemptsMade, job.progress]);
    const counts = await queue.getJobCounts();
    await worker.close();
    await queue.close();
    return [jobs.sort(), counts];
  },
};

module.exports = { packages, runtime };

async function print(path) {
  const results = {};
  for (const [name, job] of Object.entries({ ...runtime, ...packages })) results[name] = JSON.stringify(await job({ path }));
  console.log(JSON.stringify(results));
}

if (require.main === module) print(process.argv[2]);
