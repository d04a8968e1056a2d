export default { test: { globals: true, setupFiles: ["./setup.js"], hookTimeout: 60000, testTimeout: 60000 } };
