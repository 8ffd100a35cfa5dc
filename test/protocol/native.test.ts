/** Network bytes are parsed in JavaScript, even if a native add-on is installed. */
import { execFileSync } from "node:child_process"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert, it } from "vitest"

const root = fileURLToPath(new URL("../../", import.meta.url))

/** Whether MessagePack uses its add-on after a fresh process loads this module. */
const isNative = (module: string): boolean => {
  const script =
    `await import("${module}"); const { isNativeAccelerationEnabled: is } = await import("msgpackr/unpack"); console.log(is)`
  const env = { ...process.env, MSGPACKR_NATIVE_ACCELERATION_DISABLED: undefined }
  return execFileSync(process.execPath, ["--input-type=module", "-e", script], { cwd: root, env }).toString().trim() ===
    "true"
}

it("our MessagePack import uses no native parser", () => {
  const taken = new Set<string>()
  for (const name of readdirSync(join(root, "src"), { recursive: true, encoding: "utf8" })) {
    if (!/\.tsx?$/.test(name)) continue
    for (const [, module] of readFileSync(join(root, "src", name), "utf8").matchAll(/from "(msgpackr[^"]*)"/g)) {
      taken.add(module!)
    }
  }
  assert.deepStrictEqual([...taken], ["msgpackr/pack"])
  assert.isFalse(isNative("msgpackr/pack"))
  // As a control, the default import does use the add-on if this system has one.
  if (process.platform === "linux" && process.arch === "x64") assert.isTrue(isNative("msgpackr"))
})
