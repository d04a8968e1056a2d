// node debug.js TEST FILE LINE EXPRESSION: replays under the inspector, and prints the expression at a breakpoint.
"use strict";
const { spawn } = require("node:child_process");

const [test, file, line, expression] = process.argv.slice(2);
const replay = spawn(process.execPath, ["--inspect=127.0.0.1:0", test], { stdio: ["ignore", "inherit", "pipe"], timeout: 60000 });

function debug(url) {
  const socket = new WebSocket(url);
  let id = 0;
  const send = (method, params) => socket.send(JSON.stringify({ id: ++id, method, params }));
  socket.onopen = () => {
    send("Debugger.enable");
    send("Debugger.setBreakpointByUrl", { url: `file://${require("node:path").resolve(file)}`, lineNumber: line - 1 });
    send("Runtime.runIfWaitingForDebugger");
  };
  socket.onmessage = ({ data }) => {
    const { method, params, result } = JSON.parse(data);
    if (method === "Debugger.paused") send("Debugger.evaluateOnCallFrame", { callFrameId: params.callFrames[0].callFrameId, expression });
    if (!result?.result) return;
    console.log(`${expression} is ${result.result.value}`);
    send("Debugger.resume");
  };
}

let url;
require("node:readline").createInterface(replay.stderr).on("line", (text) => {
  console.error(text);
  url = /ws:\/\/127\.0\.0\.1:\S+/.exec(text)?.[0] ?? url;
  if (text.includes("waits for a debugger")) debug(url);
});
