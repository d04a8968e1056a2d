// Some clients, such as pg, create a net.Socket and connect it later. By then it cannot be exchanged for a stand-in.
"use strict";

/**
 * Makes a socket that has no connection lead to `inner`.
 * @param {import("node:net").Socket} socket
 * @param {import("node:stream").Duplex & {setTimeout?: (ms: number) => unknown}} inner
 */
function bridge(socket, inner) {
  const { timeout = 0 } = socket;
  socket.setTimeout(0);
  if (socket.destroyed) Reflect.get(socket, "_undestroy").call(socket);
  /** @type {Partial<import("node:net").Socket>} */
  const members = {
    connecting: true,
    _read() {},
    _writev: undefined,
    _write(chunk, encoding, done) {
      inner.write(chunk, encoding);
      done();
    },
    _final: (done) => void inner.end(() => done()),
    _destroy(error, done) {
      inner.destroy();
      done(error);
      process.nextTick(() => socket.emit("close", Boolean(error)));
    },
    setTimeout(ms, listener) {
      inner.setTimeout?.(ms);
      return listener ? socket[ms > 0 ? "once" : "off"]("timeout", listener) : socket;
    },
    ref: () => socket,
    unref: () => socket,
  };
  Object.assign(socket, members);
  if (timeout) socket.setTimeout(timeout);
  inner.on("connect", () => {
    Object.assign(socket, { connecting: false }).emit("connect");
    socket.emit("ready");
  });
  inner.on("end", () => {
    socket.push(null);
    socket.read(0);
  });
  inner.on("data", (chunk) => socket.push(chunk));
  inner.on("timeout", () => socket.emit("timeout"));
  inner.on("error", (error) => socket.destroy(error));
  return socket;
}

module.exports = { bridge };
