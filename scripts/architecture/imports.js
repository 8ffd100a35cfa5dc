/** The modules of src, and what each may import. docs/architecture/modules.md describes them. */

/**
 * @typedef {import("./sources.js").Source} Source
 * @typedef {import("./sources.js").Import} Import
 * @typedef {import("./sources.js").Violation} Violation
 */

const pure = ["protocol", "core", "games"]
/** The services' contracts, and all that they are made of. */
const contracts = [...pure, "browser/webrtc", "services"]
const engine = [...contracts, "layers"]

/** The other modules that each module may import. @type {Readonly<Record<string, ReadonlyArray<string>>>} */
const mayImport = {
  "protocol": [],
  "core": ["protocol"],
  "games": ["protocol", "core"],
  "services": [...pure, "browser/webrtc"],
  "upgrade": [...engine, "browser/client"],
  "layers": [...contracts, "browser/client"],
  "browser/webrtc": ["core"],
  "browser/client": [...pure, "browser/webrtc"],
  "browser/react": ["games", "browser/client"],
  "browser/boardgame": [...pure, "browser/webrtc", "browser/client"],
  "browser/scene": pure,
  "browser/shell": [...pure, "browser/webrtc", "browser/client"],
  "worker": [...engine, "browser/client"],
  "server": [...pure, "services"],
  "server/attach": [...pure, "services", "layers", "server"],
  "server/postgres": ["layers"],
  "tools/testkit": pure,
  "tools/transportkit": engine,
  "tools/simulation": engine,
  "tools/vite": [...pure, "layers"],
  "tools/inspector": contracts,
  "showcase/games": pure,
  "showcase/eventrelay": engine,
  "showcase/diagram": pure,
  "showcase/page": [
    ...pure,
    "browser/client",
    "browser/scene",
    "browser/shell",
    "tools/inspector",
    "showcase/games",
    "showcase/diagram"
  ],
  "showcase/worker": [...engine, "worker", "showcase/games"],
  "showcase/lab": [
    ...engine,
    "tools/simulation",
    "tools/inspector",
    "showcase/games",
    "showcase/diagram",
    "showcase/page"
  ],
  "entries": [...engine, "showcase/games", "showcase/eventrelay"],
  "programs": [
    ...engine,
    "server",
    "browser/client",
    "browser/scene",
    "tools/simulation",
    "tools/vite",
    "showcase/games",
    "showcase/eventrelay",
    "showcase/page",
    "entries"
  ]
}

/**
 * The folders of the two largest modules, lowest first. A group may import only those before it.
 * @type {Readonly<Record<string, ReadonlyArray<string>>>}
 */
const groupsOf = {
  core: [
    "data",
    "network",
    "raft",
    "election",
    "room",
    "host",
    "replication",
    "sync",
    "storage",
    "cluster",
    "client",
    "diagnosis",
    "tab"
  ],
  layers: ["network", "sqlite", "consensus", "hosting", "clients", "http", "peer", "tab", "server", "node"]
}

/** The server may not import these groups, although they come before it. A tab is a peer. */
const peerGroups = new Set(["peer", "tab"])

/** A thread's entry point is a program of its own, which runs the SQLite files of all groups. */
export const threadEntry = "src/layers/sqlite/sqliteThreadMain.ts"

/** The groups that a group may import. @param {string} module @param {string} group */
const groupsBelow = (module, group) => {
  const groups = groupsOf[module] ?? []
  return groups.slice(0, groups.indexOf(group)).filter((lower) => group !== "server" || !peerGroups.has(lower))
}

/**
 * The files of src/upgrade that others may import, each with the files that open its storage. No other file may.
 * @type {Readonly<Record<string, ReadonlyArray<string>>>}
 */
const openersOf = {
  "Room.ts": [
    "core/diagnosis/replay/ReplayCursor.ts",
    "games/Change.ts",
    "layers/server/archive/ExpiredRows.ts",
    "layers/server/deploys/Namesakes.ts",
    "layers/server/backend/OperatorCommands.ts",
    "layers/peer/committed/RoomsMachine.ts",
    "layers/peer/committed/StoredLog.ts",
    "layers/peer/sleeping/SleeperFile.ts",
    "layers/http/rooms/RoomFile.ts",
    "layers/peer/journal/Reading.ts",
    "layers/tab/InheritedJournal.ts",
    "programs/look/replay/Checking.ts"
  ],
  "Define.ts": ["entries/games.ts"],
  "FormerRules.ts": [
    "core/diagnosis/replay/Replay.ts",
    "core/diagnosis/replay/Verify.ts",
    "layers/server/deploys/Namesakes.ts",
    "programs/look/replay/Checking.ts",
    "programs/look/replay/Files.ts",
    "programs/rules/OwnGame.ts"
  ],
  "CommittedLog.ts": [
    "layers/peer/committed/MatchStorage.ts",
    "layers/peer/committed/RoomsMachine.ts",
    "layers/peer/committed/StoredLog.ts",
    "layers/tab/StoredGroup.ts"
  ],
  "Journal.ts": [
    "layers/peer/port/StoredFiles.ts",
    "layers/peer/port/Remains.ts",
    "layers/peer/journal/Loading.ts",
    "layers/peer/journal/Reading.ts",
    "layers/peer/journal/Recovery.ts"
  ],
  "Postgres.ts": [
    "layers/server/storage/postgres/PageArchivePostgres.ts",
    "layers/server/storage/postgres/PostgresPlayers.ts"
  ],
  "runners/Conversion.ts": [
    "layers/node/directory/DirectoryGames.ts",
    "layers/node/directory/EmbeddedStorage.ts",
    "programs/cluster/Convert.ts",
    "programs/cluster/StoredStates.ts"
  ],
  "runners/VoterDirectories.ts": ["layers/node/directory/EmbeddedStorage.ts"],
  "RaftGroup.ts": ["layers/consensus/group/RaftGroupStorageKept.ts"],
  "RunnerRows.ts": ["layers/server/deploys/Namesakes.ts"],
  "Seats.ts": ["browser/client/Seats.ts"],
  "Recording.ts": [
    "layers/http/inspection/DevRooms.ts",
    "layers/http/inspection/InspectorCalls.ts",
    "tools/testkit/Recorded.ts"
  ]
}

/** The folders of src that may use Node's modules. */
const onNode = [
  "layers",
  "programs",
  "server/attach",
  "showcase/eventrelay",
  "tools/simulation",
  "tools/transportkit",
  "tools/vite",
  "upgrade/runners"
]

/** The parts of the client that `hostless/client` does not publish. */
const clientInternals =
  /^src\/(?:browser\/client\/(?!index\.ts$)|browser\/webrtc\/|core\/(?:client\/session|tab)\/|services\/)/

/** The module that contains a file, or null. @param {string} path */
export const moduleAt = (path) => {
  const folders = path.split("/").slice(1, -1)
  return [folders.slice(0, 2).join("/"), folders[0] ?? ""].find((name) => Object.hasOwn(mayImport, name)) ?? null
}

/** Whether users import this file. @param {string} path */
export const isEntryPoint = (path) => moduleAt(path) === "entries" || path === `src/${moduleAt(path)}/index.ts`

/** The folder of `module` that contains a file, or null. @param {string} module @param {string} path */
export const groupAt = (module, path) => new RegExp(`^src/${module}/([^/]+)/`).exec(path)?.[1] ?? null

/** @param {string} path @param {string} module @param {Import} imported @returns {[rule: string, text: string] | null} */
const packageProblem = (path, module, { specifier, typesOnly }) => {
  if (/^hostless(?:\/|$)/.test(specifier)) {
    return ["imports", `"${specifier}" is this package itself: import the file by its relative path`]
  }
  if (typesOnly) return null
  if (specifier.startsWith("node:") && !onNode.some((folder) => path.startsWith(`src/${folder}/`))) {
    return ["packages", `${module} must run anywhere: move the code that needs "${specifier}" to src/layers`]
  }
  return module === "core" && /^(?:effect|@effect\/.*)(?:\/|$)/.test(specifier)
    ? ["packages", `core is plain functions: leave "${specifier}" to services and layers`]
    : null
}

/** @param {string} path @param {string} module @param {string} target @returns {[rule: string, text: string] | null} */
const fileProblem = (path, module, target) => {
  if (!target.startsWith("src/")) return ["imports", `${target} is outside src: move it into src`]
  const groups = groupsOf[module] ?? []
  const group = groupAt(module, path) ?? ""
  const otherGroup = groupAt(module, target) ?? ""
  const lower = groupsBelow(module, group)
  const crossesGroups = groups.includes(group) && groups.includes(otherGroup) && otherGroup !== group
  if (crossesGroups && !lower.includes(otherGroup) && path !== threadEntry) {
    const list = lower.join(", ") || "no other group"
    return ["groups", `${module}/${group} may not import ${module}/${otherGroup}. It may import ${list}`]
  }
  if (path.startsWith("src/showcase/page/") && clientInternals.test(target)) {
    return ["imports", `the built-in page may use only what any app can: import the client's index.ts, not ${target}`]
  }
  const other = moduleAt(target)
  if (other === null) return ["imports", `only users of the package import ${target}: import the file that defines it`]
  if (other === "upgrade" && module !== other) {
    const openers = openersOf[target.slice("src/upgrade/".length)] ?? []
    return openers.includes(path.slice("src/".length))
      ? null
      : ["upgrade", `only a file that opens its storage may import ${target}: upgrade the data where it is read`]
  }
  const allowed = mayImport[module] ?? []
  if (other === module || allowed.includes(other)) return null
  const advice = `It may import ${allowed.join(", ") || "nothing"}: move the shared code down, or the importer up`
  return ["imports", `${module} may not import ${other}. ${advice}`]
}

/**
 * Checks a file of src: its place, and its imports.
 * @param {Source} source
 * @returns {Array<Violation>}
 */
export const checkImports = ({ imports, path }) => {
  const module = moduleAt(path)
  if (module === null) {
    const text = `this file is in no module: move it into one of ${Object.keys(mayImport).join(", ")}`
    return [{ file: path, line: 1, rule: "imports", text }]
  }
  const groups = groupsOf[module]
  if (groups !== undefined && path !== `src/${module}/index.ts` && !groups.includes(groupAt(module, path) ?? "")) {
    return [{ file: path, line: 1, rule: "groups", text: `this file is in no group: use one of ${groups.join(", ")}` }]
  }
  return imports.flatMap((one) => {
    const problem = one.target === null ? packageProblem(path, module, one) : fileProblem(path, module, one.target)
    return problem === null ? [] : [{ file: path, line: one.line, rule: problem[0], text: problem[1] }]
  })
}
