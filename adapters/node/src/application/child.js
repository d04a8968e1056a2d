// The command of `lockstep application`. Only simulated processes evaluate the test file, so its imports may connect.
"use strict";

/** @type {import("./launch").Selection} */
const selection = JSON.parse(process.env.LOCKSTEP_TEST ?? "");
process.argv[1] = selection.file;

const { ApplicationSession } = require("./session");

new ApplicationSession(selection).run();
