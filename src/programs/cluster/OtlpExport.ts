/** The exporters of `Telemetry`, which loads them only if one of its variables is set. */
import * as OtlpLogger from "@effect/opentelemetry/OtlpLogger"
import * as OtlpMetrics from "@effect/opentelemetry/OtlpMetrics"
import * as OtlpSerialization from "@effect/opentelemetry/OtlpSerialization"
import * as OtlpTracer from "@effect/opentelemetry/OtlpTracer"
import * as FetchHttpClient from "@effect/platform/FetchHttpClient"
import { Effect, Layer, Logger } from "effect"
import * as LogRedaction from "../cli/LogRedaction.ts"
import { version } from "../Version.ts"

interface Target {
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
}

interface Options extends Readonly<Record<"logs" | "metrics" | "traces", Target | null>> {
  readonly serviceName: string
  readonly exportInterval: number
}

export const layer = ({ exportInterval, logs, metrics, serviceName, traces }: Options): Layer.Layer<never> => {
  const resource = { serviceName, serviceVersion: version }
  return LogRedaction.layer((redacting) =>
    Layer.mergeAll(
      logs === null
        ? Layer.empty
        : Logger.addScoped(Effect.map(OtlpLogger.make({ ...logs, resource }), redacting.logger)),
      metrics === null ? Layer.empty : OtlpMetrics.layer({ ...metrics, resource, exportInterval }),
      traces === null
        ? Layer.empty
        : Layer.unwrapScoped(
          Effect.map(OtlpTracer.make({ ...traces, resource }), (sink) => Layer.setTracer(redacting.tracer(sink)))
        ),
      // Each log entry also becomes an event of its span.
      Logger.replace(Logger.tracerLogger, redacting.logger(Logger.tracerLogger))
    )
  ).pipe(Layer.provide([OtlpSerialization.layerJson, FetchHttpClient.layer]))
}
