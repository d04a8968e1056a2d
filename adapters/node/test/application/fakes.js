"use strict";
const assert = require("node:assert");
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

/** A fake that awaits, as those of libraries do. */
class Outbox {
  #sent = [];

  async send() {
    this.#sent.push(await "mail");
  }

  async count() {
    return (await this.#sent).length;
  }
}

/** No fake: each process caches what it reads. */
class Prices {
  #price;

  async get() {
    return (this.#price ??= await new Redis(process.env.REDIS_URL).get("price"));
  }
}

const expect = (actual) => ({ toBeAtMost: (limit) => assert.ok(actual <= limit) });

module.exports = { Mailer, Outbox, Prices, Service, createCounter, expect, send: () => sent++, count: () => sent };
