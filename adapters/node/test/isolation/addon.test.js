"use strict";
const { test } = require("lockstep-adapter/test");
const { body } = require("./support");

require("./addon.node");

test("application", body);
