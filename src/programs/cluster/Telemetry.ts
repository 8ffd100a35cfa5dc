/** Exports metrics, spans and logs by OTLP over HTTP, as configured by the standard OpenTelemetry variables. */
import { Config, Effect, Layer } from "effect"
import { unescape } from "node:querystring"
import { StartError } from "../node/NodeProgram.ts"

const prefix = "OTEL_EXPORTER_OTLP"

/** An empty variable counts as not set. */
const variable = (name: string): Effect.Effect<string> =>
  Effect.orDie(Config.withDefault(Config.map(Config.string(name), (text) => text.trim()), ""))

/** Parses `name=value,name=value` with percent-encoded values. The error quotes nothing, since values are credentials. */
const headersIn = Effect.fnUntraced(function*(name: string) {
  const headers: Record<string, string> = {}
  for (const [at, entry] of (yield* variable(name)).split(",").entries()) {
    if (entry.trim() === "") continue
    const [, key, encoded = ""] = /^\s*([\w!#$%&'*+.^`|~-]+)\s*=(.*)$/s.exec(entry) ?? []
    const value = unescape(encoded.trim())
    if (key === undefined || !/^[\t\x20-\x7e\xa0-\xff]*$/.test(value)) {
      return yield* new StartError({
        detail: `Entry ${
          at + 1
        } of ${name} is not a valid HTTP header. Write NAME=VALUE,NAME=VALUE with %2C for a comma.`
      })
    }
    headers[key.toLowerCase()] = value
  }
  return headers
})

/** Where one signal goes, or null if nowhere. A signal's own variables replace the general ones. */
const targetOf = Effect.fnUntraced(function*(signal: "logs" | "metrics" | "traces") {
  const own = `${prefix}_${signal.toUpperCase()}`
  const base = yield* variable(`${prefix}_ENDPOINT`)
  const url = (yield* variable(`${own}_ENDPOINT`)) || (base && `${base.replace(/\/$/, "")}/v1/${signal}`)
  if (url === "") return null
  return { url, headers: yield* headersIn(`${(yield* variable(`${own}_HEADERS`)) === "" ? prefix : own}_HEADERS`) }
})

export const layer = (serviceName: string): Layer.Layer<never, StartError> =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const exportInterval = yield* Effect.mapError(
      Config.withDefault(Config.integer("OTEL_METRIC_EXPORT_INTERVAL"), 10_000),
      () => new StartError({ detail: "OTEL_METRIC_EXPORT_INTERVAL takes a whole number of milliseconds." })
    )
    const [logs, metrics, traces] = yield* Effect.all([targetOf("logs"), targetOf("metrics"), targetOf("traces")])
    if ((logs ?? metrics ?? traces) === null) return Layer.empty
    const OtlpExport = yield* Effect.promise(() => import("./OtlpExport.ts"))
    return OtlpExport.layer({ serviceName, exportInterval, logs, metrics, traces })
  }))
