/** An image that runs as in a container: as process 1 and the image's user, with nothing writable but its volume. */
import { readFileSync, realpathSync } from "node:fs"
import { onTestFailed } from "vitest"
import type { Namespace } from "../nat/namespace.ts"
import { eventually, node, Run, temporaryDirectory } from "../process/nodes.ts"
import type { Image } from "./dockerfile.ts"

export interface Placement {
  readonly network: Namespace
  readonly address: string
  /** A directory that becomes /etc. */
  readonly etc: string
  readonly env: Readonly<Record<string, string>>
  /** A directory that becomes /app/data. */
  readonly volume?: string | undefined
}

const mounts = ({ files, workdir }: Image, { etc, volume }: Placement, root: string): string => `
  mount -t tmpfs -o mode=755 none ${root}; cd ${root}
  mkdir usr etc dev proc tmp node .${workdir}; cp -P /bin /lib* .; touch node/node dev/null
  mount --bind -o ro /usr usr
  mount --bind -o ro ${etc} etc
  mount --bind -o ro ${realpathSync(node)} node/node
  mount --bind -o ro ${files} .${workdir}
  mount --bind /dev/null dev/null
  mount -t proc none proc
  ${volume === undefined ? "" : `chown --reference app/data ${volume}; mount --bind ${volume} app/data`}
  mount -o remount,ro ${root}`

export class Container extends Run {
  readonly address: string

  constructor(image: Image, placement: Placement) {
    const root = temporaryDirectory()
    const env = Object.entries({ PATH: "/node:/usr/bin", HOME: "/home/node", ...image.env, ...placement.env })
    const inside = ["env", "-i", "-C", image.workdir, ...env.map((pair) => pair.join("=")), ...image.command]
    const script = `${mounts(image, placement, root)}\nexec chroot --userspec=${image.user} ${root} "$@"`
    super(["unshare", "--mount", "--pid", "--fork", "sh", "-ec", script, "sh", ...inside], {}, placement.network.enter)
    this.address = placement.address
    onTestFailed(() => console.log(`${this.address}:\n${this.stdout}\n${this.stderr}`))
  }

  /** `unshare` does not pass signals on. */
  override signal(name: NodeJS.Signals): void {
    const inner = parseInt(readFileSync(`/proc/${this.child.pid}/task/${this.child.pid}/children`, "utf8"))
    if (inner > 0) process.kill(inner, name)
  }

  override async kill(): Promise<void> {
    if (this.child.exitCode === null && this.child.signalCode === null) this.signal("SIGKILL")
    await super.kill()
  }

  /** Waits for status 200, as a platform's check does under a host name of its own. */
  async serving(from: Namespace): Promise<this> {
    const check =
      `curl -sm 2 -o /dev/null -w %{http_code} -H Host:check.example http://${this.address}:8080/serving || :`
    await this.firstLine()
    await eventually("a server that serves", async () => from.sh(check) === "200" || null, { everyMs: 500 })
    return this
  }
}
