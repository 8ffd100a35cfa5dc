/** The rules for a command, as the environment selects them. */
import { dice } from "./rules.js"

const { GOLDEN_BUG, GOLDEN_KIND, GOLDEN_VERSION } = process.env

export default dice(Number(GOLDEN_VERSION ?? 1), /** @type {never} */ (GOLDEN_KIND ?? "tick"), { hasBug: !!GOLDEN_BUG })
