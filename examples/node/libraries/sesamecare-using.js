const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const { Redlock, ExecutionError } = require("@sesamecare-oss/redlock");

serve(({ nodes, ttlMs }) => {
  const redlock = new Redlock(nodes.map((node) => new Redis(node).on("error", () => {})));
  return {
    using: (name, work) => redlock.using([name], ttlMs, work),
    isRefusal: (error) => error instanceof ExecutionError,
  };
});
