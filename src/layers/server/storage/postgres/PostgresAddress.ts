/**
 * Parses libpq's two kinds of connection string, URLs and `keyword=value` lists. No error quotes the text, because a
 * mistake in it can turn part of the password into any other field.
 */
import { Either } from "effect"

/** The keywords that take effect, each with the environment variable that sets its default. */
export const variables = {
  host: "PGHOST",
  hostaddr: "PGHOSTADDR",
  port: "PGPORT",
  dbname: "PGDATABASE",
  user: "PGUSER",
  password: "PGPASSWORD",
  passfile: "PGPASSFILE",
  service: "PGSERVICE",
  options: "PGOPTIONS",
  application_name: "PGAPPNAME",
  fallback_application_name: null,
  connect_timeout: "PGCONNECT_TIMEOUT",
  target_session_attrs: "PGTARGETSESSIONATTRS",
  channel_binding: "PGCHANNELBINDING",
  gssencmode: "PGGSSENCMODE",
  sslmode: "PGSSLMODE",
  sslnegotiation: "PGSSLNEGOTIATION",
  sslrootcert: "PGSSLROOTCERT",
  sslcrl: "PGSSLCRL",
  sslcert: "PGSSLCERT",
  sslkey: "PGSSLKEY",
  sslpassword: null,
  ssl_min_protocol_version: "PGSSLMINPROTOCOLVERSION",
  ssl_max_protocol_version: "PGSSLMAXPROTOCOLVERSION"
} as const

export type Keyword = keyof typeof variables
export type Keywords = Partial<Record<Keyword, string>>
export type Pair = readonly [name: string, value: string]

export interface Address {
  readonly keywords: Keywords
  /** The names of the parameters that have no effect here. */
  readonly ignored: ReadonlyArray<string>
}

/** Keywords that need no warning, because they could not change anything for hostless. */
const harmless =
  /^(?:keepalives\w*|tcp_user_timeout|client_encoding|sslcompression|sslsni|load_balance_hosts|krbsrvname|gsslib|uselibpqcompat|pgbouncer)$/
/** What the `ssl` parameter of JDBC and node-postgres means as an `sslmode`. Both verify the certificate. */
const sslModes = new Map([["true", "verify-full"], ["1", "verify-full"], ["false", "disable"], ["0", "disable"]])

const scheme = /^postgres(?:ql)?:\/\//i
const encodeIt = "Percent-encode special characters in the user name and password, such as / (%2F) and @ (%40)"

/** Whether the text is meant as a PostgreSQL address, valid or not. */
export const isAddress = (text: string): boolean => scheme.test(text) || /^\s*\w+\s*=/.test(text)

export const addressOf = (pairs: ReadonlyArray<Pair>): Address => {
  const keywords: Keywords = {}
  const ignored: Array<string> = []
  let isAfterPassword = false
  for (const [name, value] of pairs) {
    if (Object.hasOwn(variables, name)) {
      if (value !== "") keywords[name as Keyword] = value
    } else if (name === "ssl") keywords.sslmode ??= sslModes.get(value) ?? value
    else if (name === "requiressl") keywords.sslmode ??= value === "1" ? "require" : "prefer"
    else if (!harmless.test(name)) ignored.push(isAfterPassword ? "(a parameter after the password)" : name)
    isAfterPassword ||= name.endsWith("password")
  }
  return { keywords, ignored }
}

/** A percent sign that starts no valid escape stands for itself. */
const decode = (text: string): string =>
  text.replace(/(?:%[0-9a-f]{2})+/gi, (escapes) => Buffer.from(escapes.replaceAll("%", ""), "hex").toString())

const splitAt = (text: string, separator: string): Pair => {
  const at = text.indexOf(separator)
  return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at + 1)]
}

const pairsOfUrl = (text: string): Either.Either<ReadonlyArray<Pair>, string> => {
  // As in libpq, the password may contain ? and #. An @ in a query that follows the host does not end a password.
  const authority = /^[^:/?]*(?::\d*)?(?=\?\w+=)|^[^/]*@(?=[^?]*\?\w+=[^/]*@)|^[^/]*/.exec(text)![0]
  const at = authority.lastIndexOf("@")
  const [user, password] = splitAt(text.slice(0, Math.max(0, at)), ":")
  const [location, query] = splitAt(text.slice(at + 1), "?")
  const [hosts, dbname] = splitAt(location, "/")
  const places = hosts.split(",").map((one) => /^(?:\[([^\]]+)\]|([^:[\]]*))(?::(\d*))?$/.exec(one))
  if (places.includes(null) || (at < 0 ? /@/ : /@.*[/:.]/).test(dbname)) {
    return Either.left(`its host or port is malformed. ${encodeIt}, and put an IPv6 address in brackets`)
  }
  const parameters = query.split("&").filter((one) => one !== "")
  if (parameters.some((one) => !/^[\w.%-]+=/.test(one))) {
    return Either.left(`a parameter is not of the form NAME=VALUE. ${encodeIt}`)
  }
  return Either.right([
    ["user", decode(user)],
    ["host", places.map((one) => decode(one![1] ?? one![2]!)).join()],
    ["port", places.some((one) => one![3]) ? places.map((one) => one![3] ?? "").join() : ""],
    ["dbname", decode(dbname)],
    ...parameters.map((one): Pair => {
      const [name, value] = splitAt(one, "=")
      return [decode(name), decode(name === "options" ? value.replaceAll("+", " ") : value)]
    }),
    ...parameters.some((one) => one.startsWith("password=")) ? [] : [["password", decode(password)] as const]
  ])
}

const pairsOfKeywords = (text: string): Either.Either<ReadonlyArray<Pair>, string> => {
  const found = [...text.matchAll(/\s*(\w+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|(?!')((?:[^\s\\]|\\.)*))/gsy)]
  return found.map(([all]) => all).join("").trim() === text.trim()
    ? Either.right(found.map(([, name, quoted, plain]) => [name!, (quoted ?? plain!).replace(/\\(.)/gs, "$1")]))
    : Either.left(
      "it is neither a postgres:// URL nor a list of KEYWORD=VALUE. Put a value that contains spaces in single quotes"
    )
}

/** Returns the address, or what is wrong with it. URLs often carry parameters for other tools, so those are tolerated. */
export const parse = (text: string): Either.Either<Address, string> =>
  scheme.test(text.trim())
    ? Either.map(pairsOfUrl(text.trim().replace(scheme, "")), addressOf)
    : Either.filterOrLeft(
      Either.map(pairsOfKeywords(text), addressOf),
      ({ ignored }) => ignored.length === 0,
      ({ ignored }) => `it has an unknown or unsupported keyword: ${ignored[0]}`
    )
