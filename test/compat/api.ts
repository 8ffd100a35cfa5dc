/** `api.ts ROOT PROJECT OLDER.d.ts.gz…` writes an `Analysis` of the checkout at ROOT to PROJECT/result.json. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { gunzipSync } from "node:zlib"
import { breakingChanges } from "./apiChanges.ts"
import { declarationsOf } from "./declarations.ts"

export interface Analysis {
  readonly declarations: string
  /** One list for each of the older declaration files. */
  readonly changes: ReadonlyArray<ReadonlyArray<string>>
}

const [root, project, ...archives] = process.argv.slice(2) as [string, string, ...Array<string>]
const declarations = declarationsOf(root, project)
const older = archives.map((file) => gunzipSync(readFileSync(file)).toString())
const analysis: Analysis = { declarations, changes: breakingChanges(older, declarations, project) }
writeFileSync(join(project, "result.json"), JSON.stringify(analysis))
