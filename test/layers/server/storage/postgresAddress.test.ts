import { ConfigProvider, Effect, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import { problemOf } from "../../../../src/layers/server/storage/postgres/PostgresErrors.ts"
import { resolve } from "../../../../src/layers/server/storage/postgres/PostgresSettings.ts"

const resolving = (address: string, env: Readonly<Record<string, string>> = {}) =>
  resolve(address).pipe(
    Effect.withConfigProvider(ConfigProvider.fromMap(new Map(Object.entries({ HOME: "/none", USER: "me", ...env })))),
    Logger.withMinimumLogLevel(LogLevel.None)
  )

describe("a PostgreSQL address", () => {
  it.each<[string, string, object]>([
    ["postgres://ada:a#b?c@d@db/game", "db 5432", { user: "ada", password: "a#b?c@d", dbname: "game" }],
    ["postgresql://ada:%C3%A4%2F50%off@[::1]:6432", "::1 6432", { password: "ä/50%off", dbname: "ada" }],
    ["postgres://one:1,two/x?target_session_attrs=read-write", "one 1,two 5432", { user: "me", sslmode: "prefer" }],
    ["postgres://%2Frun%2Fpg/x", "/run/pg 5432", { dbname: "x" }],
    ["postgres:///x?host=/run/pg&port=7&password=a+b", "/run/pg 7", { password: "a+b" }],
    ["postgres://db?user=ada@corp", "db 5432", { user: "ada@corp" }],
    ["postgres://ada:p@db?application_name=a@b", "db 5432", { password: "p", application_name: "a@b" }],
    ["postgres://db/x?ssl=true&schema=other", "db 5432", { sslmode: "verify-full" }],
    [String.raw`host = db port=7 password='a \'b' user=c\ d`, "db 7", { password: "a 'b", user: "c d" }],
    ["host=db hostaddr=127.0.0.2 sslrootcert=system", "127.0.0.2 5432", { sslmode: "verify-full" }]
  ])("reads %s", (address, places, expected) => {
    const { keywords, servers } = Effect.runSync(resolving(address))
    assert.equal(servers.map(({ host, port }) => `${host} ${port}`).join(), places)
    assert.deepInclude(keywords, expected)
  })

  it.each([
    ["sslmode=require", true],
    ["sslmode=prefer", true],
    ["sslrootcert=ca.pem", true],
    ["sslmode=no-verify", false],
    ["ssl=false", false],
    ["", false]
  ])("with %j asks for TLS: %s", (query, expected) => {
    assert.equal(Effect.runSync(resolving(`postgres://db/x?${query}`)).asksForTls, expected)
  })

  it("takes only what it leaves out from the environment", () => {
    const env = { PGHOST: "db", PGPORT: "7", PGUSER: "other", PGPASSWORD: "p", PGSSLMODE: "" }
    const { keywords, servers } = Effect.runSync(resolving("postgres://ada@", env))
    assert.deepEqual(servers, [{ host: "db", name: "db", port: 7 }])
    assert.deepInclude(keywords, { user: "ada", password: "p", sslmode: "prefer" })
  })

  it.each([
    ["postgres://ada:hush/hush@db/x", /Percent-encode/],
    ["postgres://ada:12/hush@db/x", /Percent-encode/],
    ["postgres://db/x?password=hush&hush", /NAME=VALUE/],
    ["postgres://ada:hush@db:70000/x", /port must be/],
    ["postgres://ada:hush@db/x?sslmode=hush", /sslmode must be/],
    ["postgres://db/x?target_session_attrs=standby", /target_session_attrs/],
    ["postgres://db/x?gssencmode=require", /gssencmode/],
    ["host=db password=hush hush", /single quotes/],
    ["host=db password=hush hush=1", /unknown/],
    ["hots=db", /hots/],
    ["host=a,b,c port=1,2", /one for each host/],
    ["service=undefined-service", /not defined/]
  ])("refuses %s without repeating the password", (address, cause) => {
    const { detail, reason } = Effect.runSync(Effect.flip(resolving(address)))
    assert.equal(reason, "refused")
    assert.match(detail, cause)
    assert.notInclude(detail, "hush")
  })

  it.each<[object, boolean]>([
    [{ code: "ENOTFOUND" }, true],
    [{ code: "EAI_AGAIN" }, false],
    [{ code: "ECONNREFUSED" }, false],
    [{ code: "57P03", severity: "FATAL" }, false],
    [{ code: "08P01", severity: "FATAL", message: "no such database: x" }, true],
    [{ code: "08P01", severity: "FATAL", message: "no more connections allowed (max_client_conn)" }, false]
  ])("that fails with %j is a mistake: %s", (error, isMistake) => assert.equal(problemOf(error).isMistake, isMistake))
})
