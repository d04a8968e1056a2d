"use strict";

/** The process whose event is being handled. process.js sets the first one. */
const running = /** @type {{process: import("./process").Process}} */ ({});

module.exports = { running };
