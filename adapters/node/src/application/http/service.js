// A host of sim.http(): each request is an effect of its recorder, and gets the handler's response.
"use strict";
const { issuing } = require("../causes");
const { originOf } = require("../frames");
const { createReaders } = require("../recorder");
const { decode, encode } = require("../values");
const { asHandler } = require("./handler");

/** @typedef {{method: string, url: string, headers: Record<string, string>, body: string}} Received */
/** @typedef {{status: number, headers: [string, string][], body: string | Buffer}} Reply */
/** @typedef {import("../frames").Frame} Frame */

/** @type {(text: string, maxLength: number) => string} */
function oneLine(text, maxLength) {
  const line = text.replace(/[\s\p{Cc}]+/gu, " ").trim();
  return line.length > maxLength ? `${line.slice(0, maxLength).replace(/[\ud800-\udbff]$/, "")}...` : line;
}

/** @param {unknown} error of node:assert, Chai or Jest, or any other */
const isAssertion = (error) => error instanceof Error && (error.name.startsWith("AssertionError") || "matcherResult" in error);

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

/** As Stripe answers. */
const keyInUse = jsonReply(400, {
  error: { type: "idempotency_error", message: "Keys for idempotent requests can only be used with the same parameters they were first used with." },
});

/**
 * What must be the same under one idempotency key. A client draws a new boundary for each multipart body.
 * @param {Received} received
 */
function parametersOf({ method, url, headers, body }) {
  const [, boundary] = /^multipart\/.*\bboundary="?([^";]+)/i.exec(headers["content-type"] ?? "") ?? [];
  return `${method} ${url} ${boundary ? body.replaceAll(boundary, "") : body}`;
}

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
   * @param {import("../process").ApplicationProcess} caller
   * @returns {Promise<Reply | undefined>} nothing if the connection is to be closed
   */
  async answer(received, frames, caller) {
    const { name, fails, idempotent } = this.#options;
    const text = oneLine(`${received.method} ${received.url} ${received.body}`, 200);
    const key = (idempotent && received.headers["idempotency-key"]) || undefined;
    /** @type {import("../../protocol").Recorded} */
    const { call, failed, number, value: first } = await issuing(frames, () =>
      this.#host.request({ do: "record", recorder: name, value: encode(received), text, key, first: true }),
    );
    const failure = typeof fails === "number" ? jsonReply(fails) : undefined;
    const original = first ? decode(first) : received;
    const reply = failed ? failure : parametersOf(original) === parametersOf(received) ? await this.#handle(toRequest(original, number)) : keyInUse;
    if (!reply) return undefined;
    const { status, body } = reply;
    if (first && [429, 503].includes(status)) {
      this.#refuse(`${status}, so each retry with that idempotency key would get it again: use the option { fails: ${status} } instead`);
    }
    const details = `${JSON.stringify(reply.headers)}\n${Buffer.from(body).toString("utf8", 0, 20_000)}`;
    caller.actions.push({ do: "response", call, text: oneLine(`${status} ${body === "{}" ? "" : Buffer.from(body)}`, 100), details });
    return reply;
  }

  /** @param {import("../../../test").HttpRequest} request */
  async #handle(request) {
    const { name, handler, frames } = this.#options;
    try {
      return await asHandler(name, request.number, async () => this.#toReply(await handler(request)));
    } catch (error) {
      if (isAssertion(error)) throw error;
      return issuing([...originOf(error), ...frames], () => this.#host.refuse(`${String(error)}, in the handler of ${name}`));
    }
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
