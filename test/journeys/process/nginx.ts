/** Runs a real nginx with a configuration from the docs. */
import assert from "node:assert/strict"
import { spawnSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { Run, temporaryDirectory } from "./nodes.ts"

// Debian installs it in a directory that is only on root's PATH.
const PATH = `${process.env["PATH"]}:/usr/sbin`
export const hasNginx = spawnSync("nginx", ["-v"], { env: { PATH } }).status === 0

/** Substitutes local values into a documented text, and fails if a placeholder is missing. */
export const filledIn = (documented: string, places: Readonly<Record<string, string>>): string =>
  Object.entries(places).reduce((text, [given, own]) => {
    assert.ok(text.includes(given), given)
    return text.replaceAll(given, own)
  }, documented)

/** `server` is a server block. `prefix` is a command through which to start nginx. */
export const startNginx = (server: string, prefix: ReadonlyArray<string> = []): Run => {
  const place = temporaryDirectory()
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((name) => `${name}_temp_path ${join(place, name)};`).join("\n")
  const main = `daemon off;\npid ${join(place, "pid")};\nerror_log stderr;\nevents {}`
  writeFileSync(join(place, "nginx.conf"), `${main}\nhttp {\naccess_log off;\n${temporary}\n${server}\n}\n`)
  const nginx = new Run(["-p", place, "-c", join(place, "nginx.conf"), "-e", "stderr"], { PATH }, [
    "env",
    ...prefix,
    "nginx"
  ])
  // SIGKILL would leave its workers running.
  onTestFinished(async () => {
    nginx.signal("SIGTERM")
    await nginx.ended
  })
  return nginx
}
