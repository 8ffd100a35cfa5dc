/** The entry point for `hostless --help` and `--version`, which loads no command. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { columnsOfOutput, render } from "./cli/HelpPage.ts"
import * as Ink from "./cli/Ink.ts"
import { version } from "./Version.ts"

const overview = (): string =>
  render(
    JSON.parse(readFileSync(join(import.meta.dirname, "overview.json"), "utf8")),
    Ink.ofOutput(),
    columnsOfOutput()
  )

console.log(process.argv[2] === "--version" ? version : overview())
