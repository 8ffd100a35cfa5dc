import { serialConfig } from "./.ci/serialConfig.js"

/** `npm run test:journeys [-- FILE]`: packaging, and one real journey for each template, transport and storage. */
export default serialConfig(["test/**/*.journey.test.ts"], 600_000)
