import assert from "node:assert/strict";
import { test } from "node:test";
import { chordOf } from "../site/input.js";

const typed = (key, code, held = {}) => chordOf({ key, code, shiftKey: false, altKey: false, ...held });
const chord = (sign, shift = false) => ({ key: sign.charCodeAt(0), shift, alt: false });

test("a shortcut is the typed sign, on US, French and German keyboards", () => {
  for (const code of ["Slash", "KeyM", "Minus"]) assert.deepEqual(typed("?", code, { shiftKey: true }), chord("/", true));
  for (const code of ["Minus", "Digit6", "Slash"]) assert.deepEqual(typed("-", code), chord("-"));
  for (const code of ["Digit5", "Digit8"]) assert.deepEqual(typed("[", code, { altKey: true }), chord("["));
  assert.deepEqual(typed(".", "Comma", { shiftKey: true }), chord("."));
  assert.deepEqual(typed("a", "KeyQ"), chord("A"));
  assert.deepEqual(typed(" ", "Space"), chord(" "));
});

test("other signs at those places are no shortcuts, and Cyrillic letters count by their place", () => {
  for (const key of ["ü", "Dead", ")"]) assert.equal(typed(key, "BracketLeft").key, 0);
  assert.deepEqual(typed("я", "KeyZ"), chord("Z"));
});
