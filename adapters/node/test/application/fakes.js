"use strict";
const Redis = require("ioredis");

let sent = 0;

function createCounter() {
  let count = 0;
  return { send: () => count++, count: async () => count };
}

class Mailer {
  #sent = 0;

  send() {
    this.#sent++;
  }

  #total() {
    return this.#sent;
  }

  count() {
    return this.#total();
  }
}

/** No fake: it reads Redis, and has state of its own. */
class Service {
  #redis;
  #commands = 0;

  #connect() {
    this.#commands++;
    return (this.#redis ??= new Redis(process.env.REDIS_URL));
  }

  send() {
    return this.#connect().rpush("sent", this.#commands);
  }

  count() {
    return this.#connect().llen("sent");
  }
}

module.exports = { Mailer, Service, createCounter, send: () => sent++, count: () => sent };
