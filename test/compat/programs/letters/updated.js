/** Version 2, for commands that take both versions at once. */
import { letters } from "./rules.js"

export default letters(2, "tick")
