// fetch() on top of node:http, with the real Request and Response.
// The client inside Node.js's own has one pool and one clock for all processes and runs.
"use strict";
const http = require("node:http");
const https = require("node:https");
const zlib = require("node:zlib");
const { issuer, issuing } = require("../causes");
const { attribute } = require("../frames");

/** @typedef {{url: URL, method: string, headers: Headers, body?: Buffer}} Outgoing */

const realFetch = globalThis.fetch;
const defaultHeaders = { accept: "*/*", "user-agent": "node" };
const headersTimeoutMs = 300000;
const maxRedirects = 20;
/** @type {Record<string, ((body: Buffer) => Buffer) | undefined>} */
const decoders = { gzip: zlib.gunzipSync, deflate: zlib.inflateSync, br: zlib.brotliDecompressSync };

/** @type {(message: string, name?: string, code?: string) => TypeError} */
const failure = (message, name = "Error", code) => new TypeError("fetch failed", { cause: Object.assign(new Error(message), { name, code }) });

/** @type {(message: http.IncomingMessage, body: Buffer, method: string) => Response} */
function toResponse({ statusCode: status = 200, statusMessage: statusText, rawHeaders }, body, method) {
  const headers = new Headers();
  for (let index = 0; index < rawHeaders.length; index += 2) headers.append(rawHeaders[index], rawHeaders[index + 1]);
  if (method === "HEAD" || [204, 205, 304].includes(status)) return new Response(null, { status, statusText, headers });
  return new Response(decoders[headers.get("content-encoding") ?? ""]?.(body) ?? body, { status, statusText, headers });
}

/** @type {(outgoing: Outgoing, signal: AbortSignal) => Promise<Response>} */
function exchange({ url, method, headers, body }, signal) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const all = { ...defaultHeaders, ...Object.fromEntries(headers), ...(body && { "content-length": body.length }) };
    const request = (url.protocol === "https:" ? https : http).request(url, { method, headers: all, agent: false });
    const timer = setTimeout(() => giveUp(failure("Headers Timeout Error", "HeadersTimeoutError", "UND_ERR_HEADERS_TIMEOUT")), headersTimeoutMs);
    const giveUp = (/** @type {unknown} */ reason) => {
      reject(reason);
      request.destroy();
    };
    const onLost = () => reject(failure("other side closed", "SocketError", "UND_ERR_SOCKET"));
    signal.addEventListener("abort", () => giveUp(signal.reason), { once: true });
    request.on("error", onLost).on("close", () => clearTimeout(timer));
    request.on("response", (message) => {
      message.toArray().then((chunks) => resolve(toResponse(message, Buffer.concat(chunks), method))).catch(onLost);
    });
    request.end(body);
  });
}

/** @type {(outgoing: Outgoing, status: number, location: string) => Outgoing} */
function redirected({ url: from, method, headers, body }, status, location) {
  const url = new URL(location, from);
  if (url.origin !== from.origin) for (const name of ["authorization", "proxy-authorization", "cookie", "host"]) headers.delete(name);
  const becomesGet = status === 303 ? method !== "HEAD" : status < 303 && method === "POST";
  if (!becomesGet) return { url, method, headers, body };
  for (const name of ["encoding", "language", "length", "location", "type"]) headers.delete(`content-${name}`);
  return { url, method: "GET", headers };
}

/** @type {(request: Request, frames: import("../frames").Frame[]) => Promise<Response>} */
async function follow(request, frames) {
  const body = request.body ? Buffer.from(await request.arrayBuffer()) : undefined;
  /** @type {Outgoing} */
  let outgoing = { url: new URL(request.url), method: request.method, headers: new Headers(request.headers), body };
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const response = await issuing(frames, () => exchange(outgoing, request.signal));
    const location = [301, 302, 303, 307, 308].includes(response.status) && response.headers.get("location");
    if (!location || request.redirect === "manual") {
      const [url] = outgoing.url.href.split("#");
      return Object.defineProperties(response, { url: { value: url }, redirected: { value: redirects > 0 }, type: { value: "basic" } });
    }
    if (request.redirect === "error") throw failure("unexpected redirect");
    outgoing = redirected(outgoing, response.status, location);
  }
  throw failure("redirect count exceeded");
}

/** @type {typeof globalThis.fetch} */
async function fetch(input, init) {
  const frames = issuer();
  const request = new Request(input, init);
  try {
    return await (/^https?:/.test(request.url) ? follow(request, frames) : realFetch(request));
  } catch (error) {
    attribute(error, frames);
    throw error;
  }
}

function installFetch() {
  globalThis.fetch = fetch;
}

module.exports = { installFetch };
