"use strict";
const { test } = require("./src/application/runner");

module.exports = { test };
