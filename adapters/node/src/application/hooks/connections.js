// The connections that a process has opened while it was given recorded replies. Each is really opened when it is next needed.
"use strict";
const { PostgresSession, RedisSession } = require("./sessions");

/** @typedef {import("../../protocol").Action} Action */
/** @typedef {{connect: Action, session: RedisSession | PostgresSession, held?: Action[]}} Connection `held` waits while it opens */

class RecordedConnections {
  /** @type {Map<number, Connection>} */
  #connections = new Map();
  /** @type {Action[]} */
  #due = [];
  #process;

  /** @param {import("../process").ApplicationProcess} process */
  constructor(process) {
    this.#process = process;
  }

  get isInTransaction() {
    return [...this.#connections].some(([id, { session }]) => session.isInTransaction && this.#process.sockets.has(id));
  }

  /** @type {(event: import("../../protocol").Event, actions: Action[]) => {text: string, at?: string}[]} their requests */
  follow(event, actions) {
    if (event.event === "data") this.#connections.get(event.socket)?.session.onReceived(event.bytes);
    return actions.flatMap((action) => {
      if (action.do === "connect") this.#connections.set(action.socket, { connect: action, session: action.service ? new PostgresSession() : new RedisSession() });
      if (action.do === "fail") return { text: action.message, at: action.at };
      if (action.do !== "write") return { text: action.do, at: "" };
      return this.#connections.get(action.socket)?.session.onSent(action.bytes).map((text) => ({ text, at: action.at })) ?? [];
    });
  }

  /**
   * One that still waits, as for a blocking command, is lost: its client connects again.
   * @returns {Promise<unknown>} once the subscriptions are back, which the hooks have awaited
   */
  resume() {
    const subscribed = [];
    for (const [id, connection] of this.#connections) {
      const socket = this.#process.sockets.get(id);
      if (!socket || socket.connecting || socket.awaitsReply) {
        this.#connections.delete(id);
        socket?.onClosed();
      } else if (connection.session.isListening) {
        subscribed.push(new Promise((resolve) => {
          socket.once("close", resolve);
          this.#open(id, connection, () => resolve(undefined));
        }));
      }
    }
    return Promise.all(subscribed);
  }

  /** @type {(id: number, connection: Connection, onOpen?: () => void) => Action[]} */
  #open(id, connection, onOpen) {
    const { connect, session } = connection;
    const socket = this.#process.sockets.get(id);
    /** @type {Action[]} */
    const held = (connection.held = []);
    if (!socket) return held;
    const { onData } = socket;
    const finish = () => {
      this.#connections.delete(id);
      this.#due.push(...held);
      socket.onData = onData;
      onOpen?.();
    };
    this.#due.push(connect);
    socket.onConnected = () => {
      const bytes = session.preamble();
      if (bytes) this.#due.push({ do: "write", socket: id, bytes, at: "" });
      else finish();
    };
    socket.onData = (bytes) => {
      const rest = session.skipReplies(bytes);
      if (rest !== undefined) finish();
      if (rest) socket.onData(rest);
    };
    return held;
  }

  /** @type {(actions: Action[]) => Action[]} those to take instead */
  translate(actions) {
    for (const action of actions) {
      const connection = "socket" in action && this.#connections.get(action.socket);
      if (connection && action.do === "write") (connection.held ?? this.#open(action.socket, connection)).push(action);
      else if (!connection || connection.held) this.#due.push(action);
    }
    return this.#due.splice(0);
  }
}

module.exports = { RecordedConnections };
