/** Python with the client installed from its folder, as a user would have it. */
import { execFileSync, spawnSync } from "node:child_process"
import { cpSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll } from "vitest"
import { Run } from "./nodes.ts"

export const client = fileURLToPath(new URL("../../../clients/python", import.meta.url))

/** The first interpreter that has these modules, or null. */
export const pythonWith = (module: string): string | null => {
  const check = "import importlib.util, sys; sys.exit(not all(map(importlib.util.find_spec, sys.argv[1:])))"
  return [process.env["TEST_PYTHON"] ?? "python3", "/usr/bin/python3"]
    .find((command) => spawnSync(command, ["-c", check, "pip", "setuptools", "websockets", module]).status === 0) ??
    null
}

/** Returns a function that runs a script. Call it while the tests are collected. */
export const installed = (python: string | null) => {
  let folder: string | undefined
  afterAll(() => folder && rmSync(folder, { recursive: true, force: true }))
  return (...args: ReadonlyArray<string>): Run => {
    if (folder === undefined) {
      folder = mkdtempSync(join(tmpdir(), "python-"))
      // pip leaves its build files beside the source.
      cpSync(client, join(folder, "source"), { recursive: true })
      const offline = ["--no-index", "--no-deps", "--no-build-isolation", "--disable-pip-version-check"]
      execFileSync(python!, ["-m", "pip", "install", ...offline, "--target", "site", "./source"], {
        cwd: folder,
        stdio: "pipe"
      })
    }
    const env = {
      PYTHONPATH: join(folder, "site"),
      PYTHONDONTWRITEBYTECODE: "1",
      SDL_VIDEODRIVER: "dummy",
      no_proxy: "*"
    }
    return new Run(args, env, [python!, "-u"], "pipe")
  }
}
