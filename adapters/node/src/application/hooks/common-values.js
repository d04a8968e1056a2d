// Notices that several processes send a random value of a hook. Real instances would each have drawn their own.
"use strict";
const { lineOf, ownFrames, sourceLine } = require("../frames");

/** @typedef {{at: string, text: string, process: string}} Sent */

/** A shorter text would be found by chance. */
const minLength = 6;

/** @param {Buffer} bytes */
function spellingsOf(bytes) {
  const texts = [bytes.toString("hex", 0, 4), bytes.subarray(-4).toString("hex"), bytes.toString("base64", 0, 6), bytes.toString("base64url", 0, 6)];
  // Math.random() and randomInt() draw six.
  const fractions = bytes.length === 6 ? [10, 16, 36].map((base) => (bytes.readUIntBE(0, 6) / 2 ** 48).toString(base).replace(/^[0.]+/, "")) : [];
  return [...texts, ...fractions.flatMap((digits) => [digits.slice(0, minLength), digits.slice(-minLength)])].filter((text) => text.length >= minLength);
}

class CommonValues {
  /** @type {Map<string, string>} by spelling, the line of the draw */
  #unsent = new Map();
  #notes;

  /** @param {import("../notes").Notes} notes */
  constructor(notes) {
    this.#notes = notes;
  }

  /** @param {Buffer} bytes */
  noteDraw(bytes) {
    const frames = ownFrames();
    if (frames.some((frame) => sourceLine(frame).includes("lockstep: ignore"))) return;
    for (const text of spellingsOf(bytes)) this.#unsent.set(text, lineOf(frames));
  }

  /** @type {(process: string, actions: import("../../protocol").Action[]) => void} */
  noteSent(process, actions) {
    if (this.#unsent.size === 0) return;
    const sent = JSON.stringify(actions.filter((action) => action.do === "write" || action.do === "record"));
    for (const [text, at] of this.#unsent) {
      if (!sent.includes(text)) continue;
      this.#unsent.delete(text);
      this.#notes.add("sent", { at, text, process });
      if (!this.#notes.all("sent").some((other) => other.text === text && other.process !== process)) continue;
      const message =
        "Several processes send the same random value, which a hook has drawn here. If each instance has its own, the verdict may be wrong: " +
        "draw it in the process's function. If it is test data, add the comment `lockstep: ignore`.";
      this.#notes.add("warning", { at, message });
    }
  }
}

module.exports = { CommonValues };
