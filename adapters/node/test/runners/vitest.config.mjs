export default { resolve: { tsconfigPaths: true }, test: { globals: true, setupFiles: ["./setup.ts"] } };
