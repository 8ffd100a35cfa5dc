import { serialConfig } from "./.ci/serialConfig.js"
import { filesWithSlowCases, longFiles } from "./.ci/suites.js"

process.env["TEST_LONG"] = "true"

/** `npm run test:long [-- FILE]`: the scripted tests that are too slow for every commit. */
export default serialConfig([...longFiles(), ...filesWithSlowCases()], 1_200_000)
