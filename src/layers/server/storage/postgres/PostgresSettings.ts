/** Completes an address as libpq does: from the service file, then the `PG*` variables, then the defaults. */
import { Config, Effect, Either } from "effect"
import { existsSync, readFileSync } from "node:fs"
import { homedir, userInfo } from "node:os"
import { join } from "node:path"
import { decodeText } from "../../../../core/data/text/TextFile.ts"
import { refused } from "../StoredForms.ts"
import { addressOf, type Keyword, type Keywords, type Pair, parse, variables } from "./PostgresAddress.ts"

/** A server to try. `host` is what to connect to; `name` is what its certificate and the password file call it. */
export interface Server {
  readonly host: string
  readonly name: string
  readonly port: number
}

export interface Settings {
  readonly keywords: Keywords & Record<"user" | "dbname" | "sslmode" | "passfile", string>
  readonly servers: ReadonlyArray<Server>
  /** Whether the address asks for TLS without waiving verification. node-postgres verifies every such address in full. */
  readonly asksForTls: boolean
  /** The driver's limit on each query. Without it there is none, as `PostgresPool` has its own. */
  readonly queryTimeoutMs?: number
  /** Runners send queries without waiting for the previous one, which rules out cursors. @default true */
  readonly isPipelined?: boolean
}

const tlsVersions = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"]
const choices: Partial<Record<Keyword, ReadonlyArray<string>>> = {
  sslmode: ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"],
  sslnegotiation: ["postgres", "direct"],
  channel_binding: ["disable", "prefer", "require"],
  // The driver has no GSSAPI.
  gssencmode: ["disable", "prefer"],
  // Runners need the primary.
  target_session_attrs: ["any", "read-write", "primary"],
  ssl_min_protocol_version: tlsVersions,
  ssl_max_protocol_version: tlsVersions
}
/** The files in `~/.postgresql` that are used if they exist. */
const usualFiles = { sslrootcert: "root.crt", sslcrl: "root.crl", sslcert: "postgresql.crt", sslkey: "postgresql.key" }
const socketDirectories = ["/var/run/postgresql", "/tmp"]

const unusable = (problem: string) => refused(`Cannot use the PostgreSQL address: ${problem}.`)
const variable = (name: string): Effect.Effect<string> => Effect.orDie(Config.withDefault(Config.string(name), ""))

/** The settings in one section of a `pg_service.conf`, or null if it has no such section. */
const serviceIn = (file: string, service: string): Keywords | null => {
  const lines = existsSync(file) ? decodeText(readFileSync(file), file).split("\n").map((line) => line.trim()) : []
  const start = lines.indexOf(`[${service}]`)
  if (start < 0) return null
  const end = lines.findIndex((line, at) => at > start && line.startsWith("["))
  const pairs = lines.slice(start + 1, end < 0 ? undefined : end).flatMap((line): ReadonlyArray<Pair> => {
    const found = /^(\w+)=(.*)$/.exec(line)
    return found === null ? [] : [[found[1]!, found[2]!]]
  })
  return addressOf(pairs).keywords
}

const ofService = Effect.fnUntraced(function*(service: string, home: string) {
  const own = yield* variable("PGSERVICEFILE")
  const shared = yield* variable("PGSYSCONFDIR")
  const files = [own || join(home, ".pg_service.conf"), join(shared || "/etc/postgresql-common", "pg_service.conf")]
  const found = yield* Effect.try({
    try: () => files.reduce<Keywords | null>((first, file) => first ?? serviceIn(file, service), null),
    catch: (error) => unusable(`its service file cannot be read (${(error as Error).message})`)
  })
  return found ?? (yield* unusable(`the service "${service}" is not defined in ${files.join(" or ")}`))
})

const serversOf = ({ host, hostaddr, port = "" }: Keywords): Either.Either<ReadonlyArray<Server>, string> => {
  const names = host?.split(",") ?? []
  const addresses = hostaddr?.split(",") ?? []
  const ports = port.split(",")
  const count = Math.max(1, names.length, addresses.length)
  if (names.length > 0 && addresses.length > 0 && names.length !== addresses.length) {
    return Either.left("host and hostaddr must have the same number of entries")
  }
  if (ports.length !== 1 && ports.length !== count) return Either.left("give one port, or one for each host")
  if (ports.some((one) => one !== "" && !(/^\d+$/.test(one) && Number(one) >= 1 && Number(one) <= 65_535))) {
    return Either.left("a port must be a number from 1 to 65535")
  }
  return Either.right(
    Array.from({ length: count }, (_, at): ReadonlyArray<Server> => {
      const port = Number((ports[at] ?? ports[0]) || 5432)
      const host = addresses[at] || names[at]
      if (host) return [{ host, name: names[at] || host, port }]
      const sockets = socketDirectories.filter((directory) => existsSync(join(directory, `.s.PGSQL.${port}`)))
      return [...sockets, "localhost"].map((host) => ({ host, name: "localhost", port }))
    }).flat()
  )
}

const problemOf = (keywords: Keywords): string | null => {
  for (const [name, allowed] of Object.entries(choices)) {
    const value = keywords[name as Keyword]
    if (value !== undefined && !allowed.includes(value)) return `${name} must be one of ${allowed.join(", ")}`
  }
  if (!/^-?\d+$/.test(keywords.connect_timeout ?? "0")) return "connect_timeout must be a whole number of seconds"
  return keywords.sslnegotiation === "direct" && ["disable", "allow", "prefer"].includes(keywords.sslmode!)
    ? "sslnegotiation=direct needs sslmode=require or stricter"
    : null
}

/** A container's user may have no entry in /etc/passwd. */
const ofSystem = (read: () => string): string => Either.getOrElse(Either.try(read), () => "")

/** Fails if the address can never work, and warns of parameters that it ignores. */
export const resolve = Effect.fnUntraced(function*(address: string) {
  const { ignored, keywords: given } = yield* Either.mapLeft(parse(address), unusable)
  if (ignored.length > 0) {
    yield* Effect.annotateLogs(Effect.logWarning("unsupported connection parameters ignored"), {
      names: ignored.join(", ")
    })
  }
  const home = (yield* variable("HOME")) || ofSystem(homedir)
  const pairs: Array<Pair> = Object.entries(usualFiles)
    .map(([name, file]): Pair => [name, join(home, ".postgresql", file)])
    .filter(([, path]) => existsSync(path))
  for (const [keyword, name] of Object.entries(variables)) if (name) pairs.push([keyword, yield* variable(name)])
  const defaults = addressOf(pairs).keywords
  const service = given.service ?? defaults.service
  const merged: Keywords = { ...defaults, ...service && (yield* ofService(service, home)), ...given }

  const user = merged.user ?? ((yield* variable("USER")) || ofSystem(() => userInfo().username))
  const isStrict = merged.sslrootcert === "system" || merged.sslnegotiation === "direct"
  const sslmode = merged.sslmode ?? (isStrict ? "verify-full" : "prefer")
  const asksForTls = (merged.sslmode ?? given.sslrootcert ?? given.sslcert ?? given.sslkey) !== undefined &&
    !["disable", "allow", "no-verify"].includes(sslmode)
  const keywords: Settings["keywords"] = {
    dbname: user,
    passfile: join(home, ".pgpass"),
    ...merged,
    user,
    // no-verify is node-postgres's name for encryption without verification.
    sslmode: sslmode === "no-verify" ? "require" : sslmode
  }
  const problem = user === "" ? "it has no user name" : problemOf(keywords)
  if (problem !== null) return yield* unusable(problem)
  const servers = yield* Either.mapLeft(serversOf(keywords), unusable)
  return { keywords, servers, asksForTls } satisfies Settings as Settings
})
