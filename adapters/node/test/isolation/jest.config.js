module.exports = { transform: {}, cacheDirectory: "<rootDir>/.cache", setupFilesAfterEnv: ["./setup.js"], testTimeout: 60000 };
