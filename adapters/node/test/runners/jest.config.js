module.exports = { preset: "ts-jest", moduleNameMapper: { "^@/(.*)": "<rootDir>/src/$1" }, cacheDirectory: "<rootDir>/.cache", setupFilesAfterEnv: ["./setup.ts"] };
