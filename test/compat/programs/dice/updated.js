/** Version 2, for commands that take both versions at once. */
import { dice } from "./rules.js"

export default dice(2, /** @type {never} */ (process.env["GOLDEN_KIND"] ?? "tick"))
