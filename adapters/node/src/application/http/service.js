// A host of sim.http(): each request is an effect of its recorder, and gets the handler's response.
"use strict";
const { issuing } = require("../causes");
const { createReaders } = require("../recorder");
const { encode } = require("../values");
const { asHandler } = require("./handler");

/** @typedef {{method: string, url: string, headers: Record<string, string>, body: string}} Received */
/** @typedef {{status: number, headers: [string, string][], body: string | Buffer}} Reply */
/** @typedef {import("../frames").Frame} Frame */

const maxText = 200;

/** @param {unknown} value */
const isStatus = (value) => Number.isInteger(value) && Number(value) >= 200 && Number(value) <= 599;

/** @type {(received: Received, number: number) => import("../../../test").HttpRequest} */
function toRequest({ method, url, headers, body }, number) {
  const [path] = url.split("?");
  let json;
  try {
    json = JSON.parse(body);
  } catch {
    // It is another kind of body.
  }
  return { method, path, query: Object.fromEntries(new URLSearchParams(url.slice(path.length))), headers, body, json, number };
}

/** @type {(status: number, value?: unknown) => Reply} */
const jsonReply = (status, value = {}) => ({ status, headers: [["content-type", "application/json"]], body: JSON.stringify(value) });

class HttpService {
  #host;
  #options;

  /**
   * @param {import("../sim").Host} host
   * @param {{name: string, handler: Function, frames: Frame[], fails: boolean | number, idempotent: boolean}} options
   */
  constructor(host, options) {
    this.#host = host;
    this.#options = options;
    this.handler = options.handler;
    this.recorder = createReaders(host, options.name, (received, index) => [toRequest(received, index + 1)]);
  }

  /**
   * @param {Received} received
   * @param {Frame[]} frames of the caller
   * @returns {Promise<Reply | undefined>} nothing if the connection is to be closed
   */
  async answer(received, frames) {
    const { name, handler, fails, idempotent } = this.#options;
    const line = `${received.method} ${received.url} ${received.body}`.replace(/[\s\p{Cc}]+/gu, " ").trim();
    const text = line.length > maxText ? `${line.slice(0, maxText).replace(/[\ud800-\udbff]$/, "")}...` : line;
    const key = (idempotent && received.headers["idempotency-key"]) || undefined;
    const { failed, number } = await issuing(frames, () => this.#host.request({ do: "record", recorder: name, value: encode(received), text, key }));
    if (failed) return typeof fails === "number" ? jsonReply(fails) : undefined;
    return asHandler(name, number, async () => this.#toReply(await handler(toRequest(received, number))));
  }

  /** @type {(result: unknown) => Promise<Reply | undefined>} */
  async #toReply(result) {
    if (typeof result === "string") return { status: 200, headers: [["content-type", "text/plain; charset=utf-8"]], body: result };
    if (result instanceof Uint8Array) return { status: 200, headers: [["content-type", "application/octet-stream"]], body: Buffer.from(result) };
    if (typeof result === "number") return isStatus(result) ? jsonReply(result) : this.#refuse(`${result}, which is no status from 200 to 599`);
    if (Object(result)[Symbol.toStringTag] === "Response") {
      const response = /** @type {Response} */ (result).clone();
      if (response.type === "error") return undefined;
      return { status: response.status, headers: [...response.headers], body: Buffer.from(await response.arrayBuffer()) };
    }
    const reply = jsonReply(200, result);
    return reply.body ? reply : this.#refuse(`a ${typeof result}: return a JSON value, a string, a status or a Response`);
  }

  /** @param {string} what */
  #refuse(what) {
    return issuing(this.#options.frames, () => this.#host.refuse(`the handler of ${this.#options.name} returns ${what}`));
  }
}

module.exports = { HttpService, isStatus };
