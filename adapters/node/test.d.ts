import type { TestOptions } from "node:test";

/** Milliseconds, or a text such as "2s". */
export type Duration = number | string;

export interface ProcessOptions {
  count?: number;
  name?: string;
  /** Restarts a crashed process at any time, or after this duration. */
  restart?: boolean | Duration;
  /** By default, each starts at any time while the others run. */
  start?: Duration;
  /** A daemon need not end, and its timers go on after its function returns. */
  daemon?: boolean;
}

export interface RecorderOptions {
  name?: string;
  /** The duration of a call, or the usual and the longest one. */
  takes?: Duration | [Duration, Duration];
  /** Whether a call may be rejected, before or after it took effect, and with which error. */
  fails?: boolean | (new (message: string) => Error);
  /** A search may pass although no process calls it. */
  optional?: boolean;
}

/** Stands for a service outside Redis. Its functions need no `this`. */
export interface Recorder<Call = any> {
  /** Records an effect and returns its number. Calls whose last argument has the same `idempotencyKey` count once. */
  record(...args: unknown[]): Promise<number>;
  /** The effects in order: each call's only argument, or an array of them. */
  calls(): Promise<Call[]>;
  /** The same, with the process's name and the time by `Date.now()`. */
  log(): Promise<{ args: any[]; process: string; time: number }[]>;
}

export interface HttpOptions extends Omit<RecorderOptions, "fails"> {
  /** Whether a request may fail, before or after it took effect: with a closed connection, or with this status. */
  fails?: boolean | number;
  /** Requests with the same Idempotency-Key header count once, and get the same response, or 400 if they differ. */
  idempotent?: boolean;
}

export interface HttpRequest {
  method: string;
  /** Without the query. */
  path: string;
  query: Record<string, string>;
  /** Their names are in lower case. */
  headers: Record<string, string>;
  body: string;
  /** The parsed body, if it is JSON. */
  json: any;
  /** Among the host's requests, from 1. */
  number: number;
}

/** Returns a JSON value, a string, a status or a Response, or a promise of one. It must depend only on this request and earlier ones. */
export type HttpHandler = (request: HttpRequest) => unknown;

/** The requests to a host. Its handler sees only those before its own. */
export type HttpRecorder = Omit<Recorder<HttpRequest>, "record">;

export interface ExploreOptions {
  /** Such as "crash,pause<=5s,disconnect,data_loss". "" leaves only races. */
  faults?: string;
  maxFaults?: number;
  /** Daemons run for so long, and again after a fault. */
  duration?: Duration;
  /** Other processes must end so soon after their start and the last fault. */
  timeout?: Duration;
  /** Real time. */
  budget?: Duration;
  maxRuns?: number;
  /** Patterns of keys that are not held to a lock's obligations. */
  ignoreLocks?: string[];
  seed?: number;
  /** What the test knowingly leaves untested. Otherwise each of these leaves it without a verdict. */
  caveats?: ("untried_races" | "no_writes" | "late_recovery")[];
  /** Packages that keep no state. Like the Redis clients, they are evaluated once for all processes. */
  shared?: string[];
  /** Whether the processes run the test file's hooks before the test. By default they do in Vitest and Jest, but not in node:test. */
  hooks?: boolean;
}

export interface Result {
  outcome: "passed" | "failed" | "error";
  report: string;
  /** Whether every planned run was made. */
  complete: boolean;
  runs: number;
  digest: string;
  saved?: string;
  timeline?: string;
  confirmed?: boolean;
  /** Reasons to doubt the result. `at` is `path:line`, or empty for the search as a whole. */
  warnings: { at: string; message: string }[];
}

export interface Sim {
  readonly redisUrl: string;
  /** Also in DATABASE_URL of the simulated processes. */
  readonly postgresUrl: string;
  /** The calling process's client, from the project's ioredis, or else its node-redis. */
  readonly redis: any;
  /** Writes the initial schema and data. */
  setup(action: () => unknown): void;
  processes(action: () => unknown, options?: ProcessOptions): void;
  recorder<Call = any>(options?: RecorderOptions): Recorder<Call>;
  /** Answers and records the requests to "host" or "host:port". */
  http(host: string, handler?: HttpHandler, options?: HttpOptions): HttpRecorder;
  http(host: string, options: HttpOptions): HttpRecorder;
  /** Assertions for the end of each run. */
  atEnd(action: () => unknown): void;
  /** Searches. A finding rejects with an error that has the name "Failure" and the property `result`. */
  explore(options?: ExploreOptions): Promise<Result>;
}

/** Runs in every simulated process, up to `explore`. */
export type Body = (sim: Sim) => unknown;

export interface Declare {
  (name: string, body: Body, timeout?: number): Promise<void>;
  (name: string, options: TestOptions, body: Body): Promise<void>;
}

export const test: Declare & { only: Declare; skip: Declare; todo: Declare };
