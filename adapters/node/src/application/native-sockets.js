// Keeps the native addons of the simulated processes from real servers. Loaded as an addon itself,
// extras/application/shim/sockets_shim.cpp has the kernel refuse every further connection of this process.
"use strict";

function confineAddons() {
  const { dlopen } = process;
  let shim = process.env.LOCKSTEP_SOCKETS;
  process.dlopen = (...args) => {
    try {
      if (shim) dlopen.call(process, { exports: {} }, shim);
    } catch {
      // The shim of Lockstep 0.6.0 is no addon. The test runner's warning about addons remains.
    }
    shim = undefined;
    dlopen.apply(process, args);
  };
}

module.exports = { confineAddons };
