// The argument of a test's body. It collects the same plan in the test runner and in every simulated process.
"use strict";
const Module = require("node:module");
const { databaseAt, postgresUrl, redisUrl } = require("./addresses");
const { ownFrames } = require("./frames");
const { HttpService, isStatus } = require("./http/service");
const { createRecorder } = require("./recorder");

/** @typedef {{run: () => unknown, frames: import("./frames").Frame[]}} Task a function, and where the test gave it */
/** @typedef {{name: string, count: number, restart: unknown, start: unknown, daemon: boolean}} Group */
/** @typedef {{setups: Task[], groups: (Task & {options: Group})[], checks: Task[], recorders: {name: string, connects?: boolean}[]}} Plan */
/**
 * @typedef {object} Host
 * @property {string} file of the test
 * @property {unknown} [redis] the client of `sim.redis`
 * @property {(text: string) => never} refuse
 * @property {(request: import("../protocol").RecorderRequest) => Promise<any>} request
 * @property {(plan: Plan, options: object, own: {shared: string[], hooks?: boolean}) => Promise<import("../../test").Result>} explore
 * @property {(address: string, service: HttpService) => void} [serve]
 * @property {() => boolean} isExploring
 */

/** @type {(value: unknown) => unknown} */
const inSeconds = (value) => (Array.isArray(value) ? value.map(inSeconds) : typeof value === "number" ? value / 1000 : value);

/**
 * @param {string} wanted
 * @param {{name: string}[]} others
 */
function unusedName(wanted, others) {
  let name = wanted;
  for (let number = 2; others.some((other) => other.name === name); number++) name = `${wanted}${number}`;
  return name;
}

/** @param {Host} host */
function connect(host) {
  const require = Module.createRequire(host.file);
  const load = (/** @type {string} */ name) => {
    try {
      return require(name);
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "MODULE_NOT_FOUND") throw error;
    }
  };
  const ignore = () => {}; // The commands are rejected too.
  const Redis = load("ioredis");
  if (Redis) return new Redis(redisUrl, { lazyConnect: true, enableReadyCheck: false, disableClientInfo: true }).on("error", ignore);
  const nodeRedis = load("redis") ?? load("@redis/client") ?? host.refuse("sim.redis needs a client: install ioredis or redis");
  const client = nodeRedis.createClient({ url: redisUrl }).on("error", ignore);
  client.connect().catch(ignore);
  return client;
}

class Sim {
  redisUrl = redisUrl;
  postgresUrl = postgresUrl;
  /** @type {Set<string>} */
  #httpHosts = new Set();
  /** @type {Plan} */
  #plan = { setups: [], groups: [], checks: [], recorders: [] };
  #host;

  /** @param {Host} host */
  constructor(host) {
    this.#host = host;
  }

  get redis() {
    return (this.#host.redis ??= connect(this.#host));
  }

  /** @param {() => unknown} action */
  setup(action) {
    this.#plan.setups.push(this.#task("setup", action));
  }

  /** @param {() => unknown} action */
  atEnd(action) {
    this.#plan.checks.push(this.#task("atEnd", action));
  }

  /**
   * @param {() => unknown} action
   * @param {import("../../test").ProcessOptions} options
   */
  processes(action, options = {}) {
    const task = this.#task("processes", action);
    this.#validate("processes", options, ["count", "name", "restart", "start", "daemon"]);
    const { groups } = this.#plan;
    const { count = 1, restart = false, start = null, daemon = false } = options;
    const name = options.name ?? unusedName(action.name.replace(/^bound /, "") || "worker", groups.map((group) => group.options));
    groups.push({ ...task, options: { name, count, restart: inSeconds(restart), start: inSeconds(start), daemon } });
  }

  /** @param {import("../../test").RecorderOptions} options */
  recorder(options = {}) {
    this.#validate("recorder", options, ["name", "takes", "fails", "optional"]);
    const { name = unusedName("recorder", this.#plan.recorders), takes = 0, fails = false, optional = false } = options;
    const recorder = { name, takes: inSeconds(takes), fails: typeof fails === "function" || fails, optional };
    this.#plan.recorders.push(recorder);
    return createRecorder(this.#host, name, typeof fails === "function" ? fails : Error);
  }

  /**
   * @param {string} host
   * @param {any[]} rest a handler and options, either of which may be left out
   */
  http(host, ...rest) {
    const [given, options = {}] = rest.length === 1 && Object(rest[0]).constructor.name === "Object" ? [undefined, rest[0] ?? {}] : rest;
    this.#validate("http", options, ["name", "takes", "fails", "optional", "idempotent"]);
    const { refuse } = this.#host;
    const [address, port] =
      /^(?:[\w.-]+|\[[\da-f:]+\])(?::([1-9]\d*))?$/.exec(typeof host === "string" ? host.toLowerCase() : "") ??
      refuse('sim.http() takes a host without scheme or path, such as "api.example.com" or "localhost:8080"');
    const { name = address, takes = 0, fails = false, optional = false, idempotent = false } = options;
    const handler = given ?? (() => {});
    if (port && databaseAt({ port })) refuse(`sim.http() cannot have port ${port}, which leads to a database`);
    if (this.#httpHosts.has(address)) refuse(`sim.http() is called twice for ${address}: one handler gets all its requests`);
    if (typeof handler !== "function") refuse("sim.http() takes a function as its handler, such as (request) => ({ id: request.number })");
    if (handler.mock) refuse("the handler of sim.http() cannot be a mock, of which each process has its own: use a plain function, and calls()");
    if (typeof fails !== "boolean" && !isStatus(fails)) refuse("the option fails of sim.http() is true, or a status such as 503");
    if (typeof idempotent !== "boolean") refuse("the option idempotent is true or false");
    this.#httpHosts.add(address);
    this.recorder({ name, takes, fails: Boolean(fails), optional });
    this.#plan.recorders[this.#plan.recorders.length - 1].connects = true;
    const service = new HttpService(this.#host, { name, handler, frames: ownFrames(), fails, idempotent });
    this.#host.serve?.(address, service);
    return service.recorder;
  }

  /** @param {import("../../test").ExploreOptions} options */
  explore(options = {}) {
    const durations = ["duration", "timeout", "budget"];
    this.#validate("explore", options, ["faults", "maxFaults", ...durations, "maxRuns", "ignoreLocks", "seed", "caveats", "shared", "hooks"]);
    const { shared = [], hooks, ...others } = options;
    if (typeof (hooks ?? false) !== "boolean") this.#host.refuse("the option hooks is true or false");
    if (!Array.isArray(shared)) this.#host.refuse("the option shared is an array of package names");
    const entries = Object.entries(others).map(([name, value]) => [
      name.replace(/[A-Z]/, "_$&").toLowerCase(),
      durations.includes(name) ? inSeconds(value) : value,
    ]);
    return this.#host.explore(this.#plan, Object.fromEntries(entries), { shared, hooks });
  }

  /**
   * @param {string} method
   * @param {() => unknown} run
   */
  #task(method, run) {
    this.#validate(method, {}, []);
    if (typeof run !== "function" || /Generator/.test(run.constructor.name)) {
      this.#host.refuse(`sim.${method}() takes a plain or async function, such as () => work(sim.redisUrl)`);
    }
    return { run, frames: ownFrames() };
  }

  /**
   * Lockstep checks the values, except those that JSON cannot carry.
   * @param {string} method
   * @param {object} options
   * @param {string[]} names
   */
  #validate(method, options, names) {
    const { isExploring, refuse } = this.#host;
    if (isExploring()) refuse(`sim.${method}() is called during sim.explore(): call it in the test's body, and await each explore()`);
    if (typeof options !== "object" || !options) refuse(`sim.${method}() takes an object with the options ${names.join(", ")}`);
    for (const [name, value] of Object.entries(options)) {
      if (!names.includes(name)) refuse(`sim.${method}() has no option "${name}", only ${names.join(", ")}`);
      if (typeof value === "number" && !Number.isFinite(value)) refuse(`the option ${name} cannot be ${value}`);
    }
  }
}

/**
 * The plan in the fields of the action `explore`.
 * @param {Plan} plan
 */
const outline = ({ groups, recorders, checks }) => ({ groups: groups.map((group) => group.options), recorders, check: checks.length > 0 });

module.exports = { Sim, outline };
