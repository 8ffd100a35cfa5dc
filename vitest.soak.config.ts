import { serialConfig } from "./.ci/serialConfig.js"
import { soakFiles } from "./.ci/suites.js"

process.env["TEST_LONG"] = "true"
process.env["TEST_SOAK"] = "true"

/** The test files of `npm run soak`, which sets TEST_SEED for each. */
export default serialConfig(soakFiles(), 3_600_000)
