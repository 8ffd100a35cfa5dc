/** Packs the `hostless` package that belongs to this copy of the program, so that a new project can depend on it. */
import { spawnSync } from "node:child_process"
import { copyFileSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

/** @param {string} path */
const at = (path) => fileURLToPath(new URL(path, import.meta.url))

/** Packs the checkout or the installed `hostless` package that contains this file. @param {string} tarball */
export const packLibrary = (tarball) => {
  if (existsSync(at("../src"))) {
    const { status } = spawnSync(process.execPath, [at("../scripts/build.js"), "--if-needed"], {
      stdio: ["ignore", 2, 2]
    })
    if (status !== 0) throw new Error("the build failed")
  }
  const scratch = mkdtempSync(join(tmpdir(), "hostless-pack-"))
  try {
    // An npm that started this process passes its own options on, such as --dry-run, --workspace and --prefix.
    const inherited = Object.entries(process.env).filter(([name]) => !/^npm_(?!config_cache$)/i.test(name))
    const { error, status, stderr } = spawnSync("npm pack --ignore-scripts --loglevel=error", {
      cwd: at(".."),
      env: {
        ...Object.fromEntries(inherited),
        npm_config_pack_destination: scratch,
        npm_config_update_notifier: "false"
      },
      encoding: "utf8",
      // On Windows npm is a batch file.
      shell: true
    })
    if (status !== 0) throw new Error(`"npm pack" failed: ${error?.message ?? stderr.trim()}`)
    copyFileSync(join(scratch, String(readdirSync(scratch)[0])), tarball)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

/**
 * Writes the library's tarball. `hostless-cli` and the single-file builds have no library to pack, so they carry one
 * that was packed with them (`pack.js`).
 * @param {string} tarball
 */
export const writeLibrary = (tarball) => {
  const carried = at("dist/hostless.tgz")
  if (existsSync(carried)) copyFileSync(carried, tarball)
  else packLibrary(tarball)
}
