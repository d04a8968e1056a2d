// A connection to a host of sim.http(). Its other end is node:http's server, in the same process.
// It carries one request, so that no agent keeps it for another process or run.
"use strict";
const http = require("node:http");
const { Duplex } = require("node:stream");
const { refuse } = require("../../errors");
const { VirtualSocket } = require("../../sockets");
const { issuer, issuing } = require("../causes");

/** @type {Set<Duplex & {parser?: {close(): void}}>} both ends of the run's connections */
const ends = new Set();

/** @param {Duplex} end */
const trackEnd = (end) => void ends.add(end);

class HttpSocket extends VirtualSocket {
  /** Where the request was issued. */
  frames = issuer();
  #serverEnd = new Duplex({
    read() {},
    write: (chunk, _, done) => {
      setImmediate(() => this.destroyed || this.onData(chunk.toString("latin1")));
      done();
    },
    final: (done) => {
      setImmediate(() => this.destroyed || this.onClosed());
      done();
    },
  });
  #service;
  #process;

  /**
   * @param {string} host
   * @param {number} port
   * @param {boolean} isTls
   * @param {import("./service").HttpService} service
   * @param {import("../process").ApplicationProcess} process
   */
  constructor(host, port, isTls, service, process) {
    super(host, port);
    this.#service = service;
    this.#process = process;
    ends.add(this).add(this.#serverEnd);
    if (isTls) Object.assign(this, { encrypted: true, authorized: true, alpnProtocol: "http/1.1", getPeerCertificate: () => ({}) });
    const refuseProtocol = () =>
      issuing(this.frames, () => refuse(`${host}:${port} gets something else than a plain HTTP/1.1 request: for that, use sim.recorder()`));
    const server = http.createServer({ maxHeaderSize: 2 ** 20 }, (request, response) => {
      this.#serve(request, response).catch((error) => process.onError(error));
    });
    for (const event of ["clientError", "connect", "upgrade"]) server.on(event, refuseProtocol);
    server.emit("connection", this.#serverEnd);
    setImmediate(() => {
      if (this.destroyed) return;
      this.onConnected();
      if (isTls) this.emit("secureConnect");
    });
  }

  _open() {}

  /** @type {VirtualSocket["_send"]} */
  _send(_, chunk) {
    this.#serverEnd.push(chunk);
  }

  /**
   * A client that has ended its side still gets the response.
   * @param {() => void} done
   */
  _final(done) {
    done();
  }

  /** @type {(request: http.IncomingMessage, response: http.ServerResponse) => Promise<void>} */
  async #serve(request, response) {
    const chunks = [];
    for await (const chunk of request) chunks.push(chunk);
    const { method = "", url = "" } = request;
    const headers = Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name, String(value)]));
    const reply = await this.#service.answer({ method, url, headers, body: Buffer.concat(chunks).toString() }, this.frames, this.#process);
    this.#process.seenAt(this.frames);
    if (!reply) return void this.#serverEnd.end();
    Object.assign(response, { statusCode: reply.status, sendDate: false }); // Node.js would read the real clock.
    for (const [name, value] of reply.headers) response.appendHeader(name, value);
    response.setHeader("connection", "close").end(reply.body);
  }
}

/** A parser in use is never collected, and would keep its whole process. */
function forgetConnections() {
  for (const end of ends) end.parser?.close();
  ends.clear();
}

module.exports = { HttpSocket, forgetConnections, trackEnd };
