/** Runs the output of `npm run package` on a bare Debian, without Node or git, as a non-root user. */
import { strict as assert } from "node:assert"
import { copyFileSync, existsSync } from "node:fs"
import { join } from "node:path"
import { beforeAll } from "vitest"
import { complete, isRootWith, root, sharedDirectory } from "./commands.ts"
import { type Lan, type Launcher, untilAll } from "./nodes.ts"

export const canInstallDebian = isRootWith("debootstrap", "unshare")

/** Call this inside `describe`. */
export const bareDebian = () => {
  const directory = sharedDirectory()
  const debian = join(directory, "debian")
  /** Its mounts are private, and disappear with it. */
  const asNobody = (home: string): Launcher => [
    "unshare",
    "--mount-proc",
    `--root=${debian}`,
    "--wd=/tmp",
    "--setuid=65534",
    "--setgid=65534",
    "env",
    "-i",
    `HOME=${home}`,
    "GAME_QUIET=1",
    "/hostless"
  ]
  const launcher = asNobody("/tmp/ada")
  const hostless = (line: string) => complete(root, ...launcher, ...line.split(" "))
  /** Only the test sees this, and finds the node's key file by it. */
  const env = { XDG_STATE_HOME: join(debian, "tmp/ada/.local/state") }
  const play = (line: string) => ({ launcher, env, command: ["play", ...line.split(" "), "--headless", "--bots", "2"] })
  const played = (nodes: Lan["nodes"]) =>
    untilAll("bots at play", nodes, ({ players }) => players.some(({ lastInput }) => lastInput > 0))

  beforeAll(async () => {
    await Promise.all([
      complete(root, "debootstrap", "--variant=minbase", "--include=libatomic1", "bookworm", debian),
      complete(root, "node", "scripts/package.js", "--out", directory)
    ])
    copyFileSync(join(directory, `hostless-linux-${process.arch}`), join(debian, "hostless"))
    assert.ok(!existsSync(join(debian, "usr/bin/node")))
  }, 900_000)

  return { asNobody, debian, hostless, launcher, play, played }
}
