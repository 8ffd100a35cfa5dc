/** Lists the fields that a checkout stores, one per line. A later release must still have every line. */
import { join } from "node:path"
import { temporaryDirectory } from "../journeys/process/nodes.ts"
import { scenarios, start } from "./golden.ts"
import { layoutOf, schemaFields } from "./layout.ts"

/** The schemas of stored data, by module in `src`. */
const storedSchemas = {
  "protocol/Committed": ["Command", "CommittedSnapshot"],
  "protocol/Journal": ["PlainRecord"],
  "protocol/Members": ["StoredMembers"],
  "protocol/Registry": ["Registry"],
  "protocol/Trace": ["Trace"],
  "upgrade/runners/StorageLog": ["StorageRequest"]
}

const declaredFields = async (root: string, module: string, names: ReadonlyArray<string>) => {
  const schemas = await import(join(root, "src", `${module}.ts`))
  return names.flatMap((name) => schemaFields(schemas[name].ast, name)).map((field) => `stored ${field}`)
}

/** Plays a scenario for a moment, and describes the files that it has written. */
const writtenFields = async (root: string, title: string) => {
  const directory = temporaryDirectory()
  const scenario = scenarios[title]!
  // The golden data is being opened at the runner's usual address.
  const moved = scenario.runnerAt === undefined ? scenario : { ...scenario, runnerAt: "127.3.9.9" }
  const { kill, until } = await start(root, moved, directory, 1)
  await until("a player", ({ players }) => players.length > 0)
  await kill()
  return layoutOf(directory).map((field) => `file ${title} ${field}`)
}

/** The fields of the built checkout at `root`, sorted. */
export const storedFieldsOf = async (root: string): Promise<ReadonlyArray<string>> => {
  const fields = await Promise.all([
    ...["committed-log", "journal-raft", "runner-raft"].map((title) => writtenFields(root, title)),
    ...Object.entries(storedSchemas).map(([module, names]) => declaredFields(root, module, names))
  ])
  return [...new Set(fields.flat())].sort()
}
