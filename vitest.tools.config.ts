import { serialConfig } from "./.ci/serialConfig.js"

/** Scripts that take pictures or measurements with the tests' harnesses. They belong to no suite. */
export default serialConfig(["test/**/*.tool.ts"], 600_000)
