// Figures of CPU and memory, which a heartbeat may store. Every process sees the same idle machine, without control groups.
"use strict";
const fs = require("node:fs");
const os = require("node:os");
const perfHooks = require("node:perf_hooks");
const v8 = require("node:v8");
const { running } = require("./process");

const mebibyte = 2 ** 20;
const [cores, totalMemory, freeMemory, heapLimit] = [4, 8192 * mebibyte, 6144 * mebibyte, 4096 * mebibyte];
const memory = { rss: 96 * mebibyte, heapTotal: 64 * mebibyte, heapUsed: 32 * mebibyte, external: 2 * mebibyte, arrayBuffers: mebibyte };

const status = `Name:\tnode\nVmSize:\t${heapLimit / 1024} kB\nVmRSS:\t${memory.rss / 1024} kB\nVmData:\t${memory.heapTotal / 1024} kB\n`;
const procFiles = new Map([
  ["/proc/self/status", `${status}Threads:\t1\nCpus_allowed_list:\t0-${cores - 1}\n`],
  ["/proc/self/cgroup", ""],
  ["/proc/meminfo", `MemTotal: ${totalMemory / 1024} kB\nMemFree: ${freeMemory / 1024} kB\nMemAvailable: ${freeMemory / 1024} kB\n`],
  ["/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"],
]);

const elapsedUs = () => running.process.timers.nowUs;
/** Code that divides by a difference of these needs them to grow. */
const busyUs = () => Math.floor(elapsedUs() / 100);

/** @type {<T extends object>(figures: T) => T} */
const zeroed = (figures) => ({ ...figures, ...Object.fromEntries(Object.entries(figures).flatMap(([name, it]) => (typeof it === "number" ? [[name, 0]] : []))) });

function installProcessFigures() {
  const [resources, heap, code] = [process.resourceUsage(), v8.getHeapStatistics(), v8.getHeapCodeStatistics()].map(zeroed);
  const spaces = v8.getHeapSpaceStatistics();
  const cpuUsage = (since = { user: 0, system: 0 }) => ({ user: busyUs() - since.user, system: 0 - since.system });
  const figures = {
    cpuUsage,
    threadCpuUsage: cpuUsage,
    memoryUsage: Object.assign(() => ({ ...memory }), { rss: () => memory.rss }),
    resourceUsage: () => ({ ...resources, userCPUTime: busyUs(), maxRSS: memory.rss / 1024 }),
    availableMemory: () => freeMemory,
    constrainedMemory: () => 0,
  };
  for (const [name, read] of Object.entries(figures)) if (name in process) Reflect.set(process, name, read);
  const sizes = { total_heap_size: memory.heapTotal, used_heap_size: memory.heapUsed, total_available_size: heapLimit - memory.heapUsed };
  Object.assign(v8, {
    getHeapStatistics: () => ({ ...heap, ...sizes, heap_size_limit: heapLimit }),
    getHeapCodeStatistics: () => ({ ...code }),
    getHeapSpaceStatistics: () => spaces.map(zeroed),
  });
}

function installMachineFigures() {
  const times = () => ({ user: Math.floor(busyUs() / 1000), nice: 0, sys: 0, idle: Math.floor((elapsedUs() - busyUs()) / 1000), irq: 0 });
  Object.assign(os, {
    availableParallelism: () => cores,
    cpus: () => Array.from({ length: cores }, () => ({ model: "Lockstep", speed: 3000, times: times() })),
    freemem: () => freeMemory,
    loadavg: () => [0, 0, 0],
    totalmem: () => totalMemory,
  });
  const { readFileSync } = fs;
  /** @type {(file: any, options?: any) => any} */
  const read = (file, options) => {
    if (typeof file === "string" && file.startsWith("/sys/fs/cgroup/")) {
      throw Object.assign(new Error(`ENOENT: no such file or directory, open '${file}'`), { code: "ENOENT", syscall: "open", path: file });
    }
    const text = procFiles.get(file);
    if (text === undefined) return readFileSync(file, options);
    return typeof options === "string" || options?.encoding ? text : Buffer.from(text);
  };
  fs.readFileSync = read;
}

function installLoopFigures() {
  /** @type {typeof performance.eventLoopUtilization} */
  const eventLoopUtilization = (first, second) => {
    const now = { idle: (elapsedUs() - busyUs()) / 1000, active: busyUs() / 1000 };
    const [end, start] = first && second ? [first, second] : [now, first ?? { idle: 0, active: 0 }];
    const [idle, active] = [end.idle - start.idle, end.active - start.active];
    return { idle, active, utilization: active / (idle + active) || 0 };
  };
  /** An empty histogram has the mean NaN, which load shedders take for a blocked loop. */
  function monitorEventLoopDelay({ resolution = 10 } = {}) {
    const histogram = perfHooks.createHistogram();
    histogram.record(resolution * 1e6);
    return Object.assign(histogram, { enable: () => true, disable: () => true, reset() {}, [Symbol.dispose]() {} });
  }
  Object.defineProperty(performance, "eventLoopUtilization", { value: eventLoopUtilization, configurable: true, writable: true });
  Object.assign(perfHooks, { eventLoopUtilization, monitorEventLoopDelay });
}

function installFigures() {
  installProcessFigures();
  installMachineFigures();
  installLoopFigures();
}

module.exports = { installFigures };
