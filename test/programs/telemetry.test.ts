import { ConfigProvider, Effect, Logger, LogLevel } from "effect"
import { once } from "node:events"
import { createServer, type IncomingHttpHeaders } from "node:http"
import type { AddressInfo } from "node:net"
import { assert, describe, it, onTestFinished } from "vitest"
import * as Telemetry from "../../src/programs/cluster/Telemetry.ts"

const exporting = <A>(env: Readonly<Record<string, string>>, effect: Effect.Effect<A>) =>
  effect.pipe(
    Effect.provide(Telemetry.layer("test")),
    Effect.withConfigProvider(ConfigProvider.fromMap(new Map(Object.entries(env)))),
    Logger.withMinimumLogLevel(LogLevel.Info),
    Effect.provide(Logger.remove(Logger.defaultLogger))
  )

describe("OTLP export", () => {
  it("sends the general headers, unless a signal has its own", async () => {
    const seen = new Map<string | undefined, IncomingHttpHeaders>()
    const collector = createServer((request, response) => {
      seen.set(request.url, request.headers)
      request.resume().on("end", () => response.end("{}"))
    }).listen(0, "127.0.0.1")
    onTestFinished(() => void collector.close().closeAllConnections())
    await once(collector, "listening")
    const base = `http://127.0.0.1:${(collector.address() as AddressInfo).port}`
    const env = {
      OTEL_EXPORTER_OTLP_ENDPOINT: `${base}/`,
      OTEL_EXPORTER_OTLP_HEADERS: "Authorization=Basic%20YQ== , x-team = a%2Cb+c,",
      OTEL_EXPORTER_OTLP_LOGS_HEADERS: "x-team=logs",
      OTEL_EXPORTER_OTLP_METRICS_HEADERS: "",
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${base}/spans`
    }
    // Closing the layer flushes every signal.
    const work = exporting(env, Effect.withSpan(Effect.logInfo("hello"), "work"))
    await Effect.runPromise(Effect.repeat(work, { until: () => seen.size === 3, times: 10 }))
    assert.deepEqual(Object.fromEntries([...seen].map(([path, all]) => [path, [all.authorization, all["x-team"]]])), {
      "/v1/logs": [undefined, "logs"],
      "/v1/metrics": ["Basic YQ==", "a,b+c"],
      "/spans": ["Basic YQ==", "a,b+c"]
    })
  })

  it.each(["Authorization: hush", "a=hush%0Ab", "=hush"])(
    "refuses the header %s without repeating it",
    async (text) => {
      const env = { OTEL_EXPORTER_OTLP_ENDPOINT: "unused", OTEL_EXPORTER_OTLP_HEADERS: text }
      const { detail } = await Effect.runPromise(Effect.flip(exporting(env, Effect.void)))
      assert.include(detail, "OTEL_EXPORTER_OTLP_HEADERS")
      assert.notInclude(detail, "hush")
    }
  )
})
