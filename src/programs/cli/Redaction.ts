/**
 * Keeps secrets out of errors and logs, which often end up in a service's journal or a bug report. A secret in the
 * wrong place is quoted by whichever check rejects it, so secrets are recognised by their form and hidden on output.
 */
import { Console, Context, Effect } from "effect"

/** `value` is hidden wherever it follows `lead`. The lead keeps a short password from matching ordinary words. */
interface Secret {
  readonly lead: string
  readonly value: string
}

/** Each pattern captures a lead and a value. */
const forms: ReadonlyArray<RegExp> = [
  // An invitation or a player key, even with typing errors.
  /([hp][1il]-)((?:[ -]?[0-9a-z]){24,})/gi,
  // A password in a URL, with or without the scheme.
  /(?:\/\/|^(?![^:]*:\/\/))([^/:@]*:)(.+)@/g,
  // A broker's token.
  /^(?:nats|tls):\/(\/)([^:]+)@/gi,
  // A field of a link, a query or a connection string.
  /((?:join|key|token|ticket|password|secret|credential|authorization)=)([^&,]+)/gi,
  // A page's key or a generated token.
  /^()([0-9a-f]{32,})$/gi
]

const secretName = /(?:join|key|token|password|secret|credential)(?:[-_]file)?$/i
const pathLike = /^[/.~]|^[a-z]:[/\\]|\.[a-z]{1,5}$/i

/** The secrets in one argument or variable. `name` is the option before it, or the variable's name. */
const secretsIn = (name: string, text: string): ReadonlyArray<Secret> => {
  const found = forms.flatMap((form) =>
    Array.from(text.matchAll(form), ([, lead, value]) => ({ lead: lead!, value: value! }))
  )
  // The secret itself is easily given where the file that holds it belongs.
  const isOne = secretName.test(name) && (/file$/i.test(name) ? text.length >= 16 && !pathLike.test(text) : true)
  return isOne && found.length === 0 && text.length >= bareLengthMin ? [{ lead: "", value: text }] : found
}

/** How much of a secret must appear for it to be hidden, without and with a lead. Messages may cut it short. */
const bareLengthMin = 8
const ledLengthMin = 3

/** The ways in which a message may quote a value. */
const spellingsOf = (value: string): ReadonlyArray<string> => [
  value,
  JSON.stringify(value).slice(1, -1),
  value.replace(/\/+/g, "/"),
  new URL(`x://:${value.replace(/[/?#\\]/g, encodeURIComponent)}@x`).password
]

const sharedLength = (text: string, from: number, spelling: string): number => {
  let length = 0
  while (length < spelling.length && text[from + length]?.toLowerCase() === spelling[length]!.toLowerCase()) length++
  return length
}

const without = (text: string, { lead, value }: Secret): string => {
  const least = Math.min(value.length, lead === "" ? bareLengthMin : ledLengthMin)
  const spellings = spellingsOf(value)
  // Every log line passes through here, and the search below is slow.
  const upper = text.toUpperCase()
  if (!spellings.some((spelling) => upper.includes((lead + spelling.slice(0, least)).toUpperCase()))) return text
  let shown = ""
  let from = 0
  for (let at = 0; at < text.length; at++) {
    if (sharedLength(text, at, lead) < lead.length) continue
    const start = at + lead.length
    const length = Math.max(...spellings.map((spelling) => sharedLength(text, start, spelling)))
    if (length < least) continue
    shown += `${text.slice(from, start)}***`
    from = start + length
    at = from - 1
  }
  return shown + text.slice(from)
}

/** Returns a function that hides the secrets of this command line and environment in a text. */
export const hiding = (
  args: ReadonlyArray<string>,
  environment: Readonly<Record<string, string | undefined>>
): (text: string) => string => {
  const ofArguments = args.flatMap((arg, at) => {
    const [, name, value] = /^(--[\w-]+)=(.*)$/s.exec(arg) ?? []
    return secretsIn(name ?? (args[at - 1]?.startsWith("--") ? args[at - 1]! : ""), (value ?? arg).trim())
  })
  const ofVariables = Object.entries(environment)
    .flatMap(([name, value = ""]) => /^(?:GAME_|HOSTLESS_|OTEL_|PG)/.test(name) ? secretsIn(name, value.trim()) : [])
  const secrets = [...ofArguments, ...ofVariables].sort((a, b) => b.value.length - a.value.length)
  return (text) => secrets.reduce(without, text)
}

/** Hides the running command's secrets. `LogRedaction` applies it to the logs that do not go to standard error. */
export class Hide extends Context.Reference<Hide>()("hostless/Redaction/Hide", {
  defaultValue: (): (text: string) => string => (text) => text
}) {}

/** Runs a command with `hide` applied to its standard error, log lines included, and provided as `Hide`. */
export const onStandardError =
  (hide: (text: string) => string) => <A, E, R>(command: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
    Console.consoleWith((base) => {
      const hidden = (parts: ReadonlyArray<unknown>) => parts.map((one) => typeof one === "string" ? hide(one) : one)
      return Console.withConsole(Effect.provideService(command, Hide, hide), {
        ...base,
        error: (...parts) => base.error(...hidden(parts)),
        unsafe: { ...base.unsafe, error: (...parts) => base.unsafe.error(...hidden(parts)) }
      })
    })
