/** Turns the driver's errors into causes that an operator can act on, and tells mistakes from outages. */
import { fencedCode } from "./PostgresFence.ts"

/** A problem that hostless finds itself. Its message is the whole cause. */
export class Problem extends Error {
  constructor(message: string, readonly isMistake: boolean) {
    super(message)
  }
}

export const standby = (): Problem =>
  new Problem("PostgreSQL is a read-only standby. Promote it, or add the primary to the address", false)

/** Describes the result of the query `missingPrivileges`, or returns null if none is missing. */
export const lackOf = (rows: ReadonlyArray<Record<string, unknown>>): string | null =>
  rows.length === 0 ? null : `The PostgreSQL user lacks permission to ${rows.map((row) => row["missing"]).join(", ")}`

interface DriverError {
  readonly message: string
  /** A SQLSTATE if the server sent the error, otherwise one of Node's codes. */
  readonly code?: string
  /** Only the server's errors have one. */
  readonly severity?: string
}

export const insufficientPrivilege = "42501"

export const codeOf = (error: unknown): string => (error as DriverError).code ?? ""
const messageOf = (error: unknown): string => (error as DriverError).message || codeOf(error)
export const isFromServer = (error: unknown): boolean => (error as DriverError).severity !== undefined

export const lacksTls = (error: unknown): boolean => messageOf(error) === "The server does not support SSL connections"
const isTlsFailure = (error: unknown): boolean =>
  /^ERR_(?:SSL|OSSL|TLS)_|CERT|CRL|^UNABLE_TO_|^INVALID_(?:CA|PURPOSE)$/.test(codeOf(error))

/** Whether the same server might accept the connection with TLS instead of without, or the other way round. */
export const dependsOnTls = (error: unknown): boolean =>
  lacksTls(error) || isTlsFailure(error) || codeOf(error) === "28000" || messageOf(error) === "SSL required"

/** Poolers use one SQLSTATE for all their errors, temporary or not. */
const poolerRefusals =
  /authentication failed|no such (?:database|user)|unsupported startup|does not exist|SSL required|login rejected|not found/i

const hints: ReadonlyArray<readonly [RegExp, string]> = [
  [/^25006$/, "PostgreSQL is read-only"],
  [/^53100$/, "PostgreSQL's disk is full"],
  [
    /^55P03$/,
    "PostgreSQL is blocked by another session's lock, or by a commit that waits for a synchronous replica"
  ],
  [/^57014$/, "PostgreSQL took too long"]
]

/** The cause as a clause, and whether it lies in the configuration, so that waiting would not help. */
export const problemOf = (error: unknown): Problem => {
  if (error instanceof Problem) return error
  const code = codeOf(error)
  const message = messageOf(error)
  if (code === fencedCode) return new Problem(message, false)
  if (isFromServer(error)) {
    // Authentication, database, schema, privileges, and a bad value in `options`.
    const isMistake = /^(?:28|3D|3F|42|22023)/.test(code) ||
      (/^(?:08P01|XX000)$/.test(code) && poolerRefusals.test(message))
    const hint = hints.find(([codes]) => codes.test(code))?.[1]
    if (hint !== undefined) return new Problem(`${hint} (${message})`, false)
    return new Problem(`PostgreSQL ${isMistake ? "refused" : "failed"} the request: ${message}`, isMistake)
  }
  if (lacksTls(error)) return new Problem("PostgreSQL does not offer TLS, which sslmode requires", true)
  if (isTlsFailure(error)) {
    return new Problem(
      `TLS with PostgreSQL failed: ${message.trim()}. Check sslmode, sslrootcert, sslcert and sslkey`,
      true
    )
  }
  if (message === "There was an error establishing an SSL connection") {
    return new Problem("The server at this host and port does not speak PostgreSQL's protocol", true)
  }
  if (code === "ENOTFOUND") return new Problem(`PostgreSQL's host name does not exist (${message})`, true)
  if (code === "EACCES" || /^SASL|^Unknown authentication/.test(message)) {
    return new Problem(`Cannot log in to PostgreSQL: ${message}`, true)
  }
  return new Problem(`PostgreSQL is not responding (${message})`, false)
}
