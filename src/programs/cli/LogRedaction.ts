/**
 * Prepares log entries for every place that keeps them: a file, a collector, or a span. Secrets are hidden, accounts appear under
 * pseudonyms, and effects without their contents, so that erasing an account need not reach those places.
 */
import { Cause, Effect, HashMap, Inspectable, Layer, Logger, Predicate, Record, Tracer } from "effect"
import { Pseudonyms } from "../../core/data/text/Pseudonyms.ts"
import { LoggedAccounts } from "../../services/clients/LoggedAccounts.ts"
import * as Redaction from "./Redaction.ts"

/** Each function returns a sink that passes only redacted data to the given one. */
export interface Redacting {
  readonly logger: <Output>(sink: Logger.Logger<unknown, Output>) => Logger.Logger<unknown, Output>
  readonly tracer: (sink: Tracer.Tracer) => Tracer.Tracer
}

/** The fields that can quote an account, or text of the developer's own. */
const quoting: ReadonlySet<string> = new Set(["account", "detail", "reason"])
/** The fields that hold players' names and data. */
const contents: ReadonlyArray<string> = ["effect", "result"]

/** The attributes of an HTTP request's span that can hold keys, tokens and tickets. */
const credentials = /^(?:http\.(?:request|response)\.header\.|url\.(?:full|query)$)/

const redacting = (hide: (text: string) => string, pseudonyms: Pseudonyms): Redacting => {
  const anonymous = (text: string): string => pseudonyms.replaceIn(hide(text))
  /** A value keeps its type unless it has something to hide. */
  const fieldOf = (value: unknown, name: string): unknown => {
    const text = Inspectable.toStringUnknown(value, 0)
    const redacted = quoting.has(name) ? anonymous(text) : hide(text)
    return redacted === text ? value : redacted
  }
  const partOf = (part: unknown): unknown =>
    Predicate.isRecord(part) && part.constructor === Object
      ? Record.map(Record.filter(part, (_, name) => !contents.includes(name)), fieldOf)
      : fieldOf(part, "message")
  const logger: Redacting["logger"] = (sink) => Logger.mapInputOptions(sink, (options) => ({
    ...options,
    message: Array.isArray(options.message) ? options.message.map(partOf) : partOf(options.message),
    annotations: HashMap.map(HashMap.removeMany(options.annotations, contents), fieldOf),
    cause: Cause.isEmpty(options.cause)
      ? options.cause
      : Cause.fail(anonymous(Cause.pretty(options.cause, { renderErrorCause: true })))
  }))
  const tracer: Redacting["tracer"] = (sink) =>
    Tracer.make({
      context: sink.context,
      span: (...given) => {
        const span = sink.span(...given)
        const attribute = span.attribute.bind(span)
        span.attribute = (name, value) => {
          if (!credentials.test(name)) {
            attribute(name, name === "url.path" ? anonymous(String(value)) : fieldOf(value, name))
          }
        }
        return span
      }
    })
  return { logger, tracer }
}

/** `sinks` installs loggers and tracers, and wraps each with the functions that it is given. */
export const layer = <E, R>(sinks: (redacting: Redacting) => Layer.Layer<never, E, R>): Layer.Layer<never, E, R> =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const pseudonyms = new Pseudonyms()
    const noteElsewhere = yield* LoggedAccounts
    const note = (id: string): void => {
      noteElsewhere(id)
      pseudonyms.add(id)
    }
    return Layer.merge(Layer.succeed(LoggedAccounts, note), sinks(redacting(yield* Redaction.Hide, pseudonyms)))
  }))
