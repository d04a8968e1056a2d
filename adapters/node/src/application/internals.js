// Reads what only a debugger sees: the variables that a function captures, and private members.
"use strict";

/** @type {import("node:inspector").Session | undefined} */
let session;
/** Carries values to and from the inspector. */
const box = { value: /** @type {any} */ (undefined), id: "" };
const objectGroup = "lockstep";

/**
 * A session in the same thread answers at once.
 * @type {(method: string, parameters: object) => any}
 */
function post(method, parameters) {
  let failure, result;
  session?.post(method, parameters, (...answer) => ([failure, result] = answer));
  if (failure) throw failure;
  return result;
}

function connect() {
  session = new (require("node:inspector").Session)();
  session.connect();
  Object.defineProperty(globalThis, "$lockstepBox", { value: box });
  box.id = post("Runtime.evaluate", { expression: "$lockstepBox" }).result.objectId;
}

/** @type {(functionDeclaration: string, args?: object[]) => any} */
const callOnBox = (functionDeclaration, args) =>
  post("Runtime.callFunctionOn", { objectId: box.id, functionDeclaration, arguments: args, objectGroup }).result;

/** @type {Map<object, Record<string, any>>} asking the inspector is slow */
const known = new Map();

/** To be called when other code may have run. */
const forgetInternals = () => known.clear();

/**
 * A copy of members such as `#count` and `[[Scopes]]`.
 * @param {object} target
 */
function internalsOf(target) {
  const internals = known.get(target) ?? readInternals(target);
  known.set(target, internals);
  return internals;
}

/** @type {(target: object) => Record<string, any>} */
function readInternals(target) {
  if (!session) connect();
  box.value = target;
  const { objectId } = callOnBox("function () { return this.value; }");
  const { internalProperties = [], privateProperties = [] } = post("Runtime.getProperties", { objectId, ownProperties: true });
  const members = [...internalProperties, ...privateProperties].filter(({ name }) => /^#|Scopes|Target|Bound|PrivateMethods/.test(name));
  const remotes = members.map((member) => member.value ?? member.get ?? {});
  const args = remotes.map(({ objectId, value, unserializableValue }) => ({ objectId, value, unserializableValue }));
  callOnBox("function (...values) { this.value = values; }", args);
  post("Runtime.releaseObjectGroup", { objectGroup });
  const { "[[PrivateMethods]]": methods = [], ...found } = Object.fromEntries(members.map(({ name }, index) => [name, box.value[index]]));
  for (const { name, value } of Array.from(methods)) found[name] = value;
  return found;
}

/**
 * Copies of the scopes around a function, the innermost first, without the global one.
 * @type {(target: Function) => Record<string, unknown>[]}
 */
const scopesOf = (target) => Array.from(internalsOf(target)["[[Scopes]]"] ?? [], ({ object }) => object).slice(0, -1);

module.exports = { forgetInternals, internalsOf, scopesOf };
