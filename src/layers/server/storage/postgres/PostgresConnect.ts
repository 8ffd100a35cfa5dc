/**
 * Opens a connection to the primary among an address's servers. Certificates and the password file are read for each
 * connection, so they can be replaced while a runner is running.
 */
import { readFile, stat } from "node:fs/promises"
import type { ConnectionOptions, SecureVersion } from "node:tls"
import type Pg from "pg"
import { decodeText } from "../../../../core/data/text/TextFile.ts"
import { nameMismatch, whyUnverified } from "../../../network/sockets/Certificates.ts"
import { withPort } from "../../../network/sockets/Networks.ts"
import { codeOf, dependsOnTls, lacksTls, Problem, problemOf, standby } from "./PostgresErrors.ts"
import type { Server, Settings } from "./PostgresSettings.ts"

export const answerWithinMs = 2_000

export interface Connection {
  readonly client: Pg.Client
  /** Differs between servers, even behind one host name, and after a restart. */
  readonly instance: string
  readonly isReadOnly: boolean
  readonly searchPath: string
  /** Why `sslmode=verify-full` would have refused this connection, or null if it would not. */
  readonly unverified: string | null
}

/** Does not wait for the server, which may never answer. */
export const close = (client: Pg.Client): void => {
  void client.end()
  client.connection.stream.destroy()
}

const tlsOf = async ({ keywords }: Settings, { name }: Server): Promise<ConnectionOptions> => {
  const read = async (keyword: "sslrootcert" | "sslcrl" | "sslcert" | "sslkey"): Promise<Buffer | undefined> => {
    const path = keywords[keyword]
    return path === undefined || path === "system" ? undefined : readFile(path).catch((error: Error) => {
      const isOptional = keyword === "sslrootcert" && codeOf(error) === "ENOENT" &&
        !keywords.sslmode.startsWith("verify")
      if (isOptional) return undefined
      throw new Problem(`Cannot read the ${keyword} file for PostgreSQL: ${error.message}`, true)
    })
  }
  const ca = await read("sslrootcert")
  const isVerified = ca !== undefined || keywords.sslmode.startsWith("verify") || keywords.sslrootcert === "system"
  // Anybody can get a certificate from a public authority, so it proves nothing without its name.
  const checksName = keywords.sslmode === "verify-full" || ca === undefined
  return {
    ca,
    crl: await read("sslcrl"),
    cert: await read("sslcert"),
    key: await read("sslkey"),
    passphrase: keywords.sslpassword,
    minVersion: keywords.ssl_min_protocol_version as SecureVersion | undefined,
    maxVersion: keywords.ssl_max_protocol_version as SecureVersion | undefined,
    rejectUnauthorized: isVerified,
    checkServerIdentity: (_, certificate) => checksName ? nameMismatch(name, certificate) : undefined
  }
}

/** Like libpq, this takes a password file that cannot be opened for an empty one. */
const linesIn = async (passfile: string): Promise<ReadonlyArray<string>> => {
  const bytes = await readFile(passfile).catch(() => new Uint8Array())
  try {
    return decodeText(bytes, `The PostgreSQL password file ${passfile}`).split(/\r?\n/)
  } catch (error) {
    throw new Problem((error as Error).message.replace(/\.$/, ""), true)
  }
}

/** The password in the address, or in the first matching line of the password file. */
const passwordOf = async ({ keywords: { dbname, passfile, password, user } }: Settings, { name, port }: Server) => {
  if (password !== undefined) return password
  const lines = await linesIn(passfile)
  if (lines.join("") !== "" && process.platform !== "win32" && ((await stat(passfile)).mode & 0o077) !== 0) {
    throw new Problem(`Other users can access the PostgreSQL password file ${passfile}. Run chmod 600 on it`, true)
  }
  const wanted = [name.startsWith("/") ? [name, "localhost"] : [name], [`${port}`], [dbname], [user]]
  for (const line of lines.filter((one) => !one.startsWith("#"))) {
    const fields = Array.from(`${line}:`.matchAll(/((?:[^:\\]|\\.)*):/g), ([, one]) => one!.replace(/\\(.)/g, "$1"))
    if (fields[4] && wanted.every((any, at) => fields[at] === "*" || any.includes(fields[at]!))) return fields[4]
  }
  throw new Problem(`PostgreSQL asks for a password, but none is in the address, in PGPASSWORD or in ${passfile}`, true)
}

const describeInstance = `
  SELECT extract(epoch FROM pg_postmaster_start_time())::text AS instance, pg_is_in_recovery() AS "isStandby",
    current_setting('transaction_read_only')::boolean AS "isReadOnly", current_setting('search_path') AS "searchPath"`

const unbound = (): Problem => new Problem("PostgreSQL did not use channel binding, which the address requires", true)

const open = async (pg: typeof Pg, settings: Settings, server: Server, withTls: boolean): Promise<Connection> => {
  const { keywords } = settings
  const mustBind = keywords.channel_binding === "require"
  let canBind = false
  let isBound = false
  const client = new pg.Client({
    host: server.host,
    port: server.port,
    user: keywords.user,
    database: keywords.dbname,
    password: () => mustBind && !canBind ? Promise.reject(unbound()) : passwordOf(settings, server),
    options: keywords.options,
    application_name: keywords.application_name ?? keywords.fallback_application_name ?? "hostless",
    connectionTimeoutMillis: Math.max(answerWithinMs, 1_000 * Math.min(3_600, Number(keywords.connect_timeout ?? 0))),
    query_timeout: settings.queryTimeoutMs ?? 0,
    pipeline: settings.isPipelined ?? true,
    ssl: withTls && await tlsOf(settings, server),
    sslnegotiation: withTls && keywords.sslnegotiation === "direct" ? "direct" : "postgres",
    enableChannelBinding: mustBind
  } as Pg.ClientConfig)
  // A query on a broken connection fails by itself.
  client.on("error", () => {})
  client.connection.on("authenticationSASL", ({ mechanisms }: { readonly mechanisms: ReadonlyArray<string> }) => {
    canBind = withTls && mechanisms.includes("SCRAM-SHA-256-PLUS")
  })
  client.connection.on("authenticationSASLFinal", () => isBound = canBind)
  try {
    await client.connect()
    if (mustBind && !isBound) throw unbound()
    const { rows: [{ instance, isReadOnly, isStandby, searchPath }] } = await client.query(
      { text: describeInstance, query_timeout: settings.queryTimeoutMs ?? answerWithinMs } as Pg.QueryConfig
    )
    if (isStandby) throw standby()
    const unverified = server.host.startsWith("/") ? null : whyUnverified(client.connection.stream, server.name)
    return { client, instance, isReadOnly, searchPath, unverified }
  } catch (error) {
    close(client)
    throw error
  }
}

/** With `prefer` and `allow`, tries both with and without TLS. */
const negotiate = (pg: typeof Pg, settings: Settings, server: Server): Promise<Connection> => {
  const mode = server.host.startsWith("/") ? "disable" : settings.keywords.sslmode
  const withTls = mode !== "disable" && mode !== "allow"
  return open(pg, settings, server, withTls).catch((first: unknown) => {
    if ((mode !== "prefer" && mode !== "allow") || !dependsOnTls(first)) throw first
    return open(pg, settings, server, !withTls).catch((second: unknown) => {
      throw !lacksTls(first) && dependsOnTls(second) ? first : second
    })
  })
}

/** One cause for the failures of all servers. A name that does not exist is no mistake while another may come back. */
const summarise = (failures: ReadonlyArray<readonly [Server, unknown]>): Problem => {
  if (failures.length === 1) return problemOf(failures[0]![1])
  const causes = failures.map(([{ host, port }, error]) => `${withPort(host, port)}: ${problemOf(error).message}`)
  const mistakes = failures.filter(([, error]) => problemOf(error).isMistake)
  const isMistake = mistakes.length === failures.length || mistakes.some(([, error]) => codeOf(error) !== "ENOTFOUND")
  return new Problem(`No PostgreSQL server can be used. ${causes.join("; ")}`, isMistake)
}

/**
 * Returns a function that connects to a server that accepts writes, starting with the last that did. It settles for a
 * read-only primary, but never for a standby, whose stale registry could renew the lease of an expelled runner.
 */
export const connector = (pg: typeof Pg, settings: Settings): () => Promise<Connection> => {
  let servers = settings.servers
  return async () => {
    const failures: Array<readonly [Server, unknown]> = []
    let best: Connection | undefined
    for (const server of servers) {
      const found = await negotiate(pg, settings, server).catch((error: unknown) => void failures.push([server, error]))
      if (found === undefined) continue
      if (!found.isReadOnly) {
        if (best !== undefined) close(best.client)
        servers = [server, ...servers.filter((other) => other !== server)]
        return found
      }
      if (best === undefined) best = found
      else close(found.client)
    }
    if (best === undefined) throw summarise(failures)
    return best
  }
}
