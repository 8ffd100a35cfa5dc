/** The guide's network, without a route to the outside: 10.0.0.9 has Caddy, PgBouncer, PostgreSQL and the provider. */
import { strict as assert } from "node:assert"
import { chmodSync, copyFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { Namespace } from "../nat/namespace.ts"
import { eventually, node, temporaryDirectory } from "../process/nodes.ts"
import { postgres } from "../process/postgres.ts"
import { Container } from "./Container.ts"
import type { Image } from "./dockerfile.ts"
import { caddyfile, variables } from "./guide.ts"

const startDatabase = async (edge: Namespace) => {
  const { directory, url } = await postgres("127.0.0.1", edge.enter)
  edge.sh(`psql ${url} -c "CREATE USER game PASSWORD 'secret'" -c "CREATE DATABASE game OWNER game"`)
  const [users, ini] = [join(directory, "users"), join(directory, "pgbouncer.ini")]
  writeFileSync(users, `"game" "secret"\n`)
  writeFileSync(
    ini,
    "[databases]\ngame = host=127.0.0.1\n[pgbouncer]\nlisten_addr = 10.0.0.9\nunix_socket_dir =\n"
      + `auth_type = scram-sha-256\nauth_file = ${users}\npool_mode = transaction\nlog_connections = 0\n`
  )
  const bouncer = edge.start("pgbouncer", "-u", "postgres", ini)
  await eventually("PgBouncer", async () => bouncer.stderr.includes("process up") || null)
}

/** Returns a function that changes the list of servers. */
const startCaddy = async (edge: Namespace, etc: string) => {
  const home = temporaryDirectory()
  const [own, file] = [edge.through("env", `XDG_DATA_HOME=${home}`, `XDG_CONFIG_HOME=${home}`), join(home, "Caddyfile")]
  const rest = "{\nlocal_certs\nskip_install_trust\n}\nlogin.example {\nreverse_proxy 10.0.0.9:3000\n}\n"
  writeFileSync(file, rest + caddyfile(["10.0.0.9"]))
  const caddy = own.start("caddy", "run", "--config", file)
  await eventually("certificates", async () => caddy.stderr.split("certificate obtained").length > 2 || null)
  copyFileSync(join(home, "caddy/pki/authorities/local/root.crt"), join(etc, "root.crt"))
  chmodSync(join(etc, "root.crt"), 0o644)
  return (servers: ReadonlyArray<Container>): void => {
    writeFileSync(file, rest + caddyfile(servers.map(({ address }) => address)))
    own.sh(`caddy reload --config ${file}`)
  }
}

interface StartOptions {
  /** Servers that the new one cannot reach. */
  readonly apartFrom?: ReadonlyArray<Container>
  /** Uses the embedded storage, in this directory. */
  readonly volume?: string
}

export const startPlatform = async () => {
  const [edge, house, etc] = [await Namespace.create(), await Namespace.create(), temporaryDirectory()]
  chmodSync(etc, 0o755)
  writeFileSync(join(etc, "hosts"), "127.0.0.1 localhost\n10.0.0.9 game.example login.example\n")
  edge.sh(`ip link add inner address 02:00:00:00:00:09 up type bridge; ip address add 10.0.0.9/24 dev inner
    ip link add outer up type veth peer name eth0 netns ${house.pid}; ip address add 203.0.113.1/24 dev outer`)
  house.sh("ip address add 203.0.113.7/24 dev eth0; ip link set eth0 up; ip route add default via 203.0.113.1")
  const provider = join(import.meta.dirname, "provider.mjs")
  await edge.start(node, provider, variables["AUTH_ISSUER"]!, variables["AUTH_AUDIENCE"]!).firstLine()
  await startDatabase(edge)
  const withNames = `mount --bind ${etc}/hosts /etc/hosts; NODE_EXTRA_CA_CERTS=${etc}/root.crt exec "$@"`
  let last = 10
  return {
    /** Where all players are, behind one address. */
    home: house.through("unshare", "--mount", "sh", "-ec", withNames, "sh"),
    route: await startCaddy(edge, etc),
    sql: (query: string): string => edge.sh(`psql ${variables["GAME_STORAGE"]} -Atc "${query}"`).trim(),
    tellProvider: (order: "rotate" | "retire") => edge.sh(`curl --fail --silent http://10.0.0.9:3000/${order}`),
    start: async (image: Image, { apartFrom = [], volume }: StartOptions = {}): Promise<Container> => {
      const [number, network] = [++last, await Namespace.create()]
      const address = `10.0.0.${number}`
      edge.sh(`ip link add to${number} master inner up type veth peer name eth0 netns ${network.pid}`)
      network.sh(`ip address add ${address}/24 dev eth0; ip link set eth0 up; ip route add default via 10.0.0.9`)
      for (const other of apartFrom) network.sh(`iptables -A INPUT -s ${other.address} -j DROP`)
      const env = { ...variables, NODE_EXTRA_CA_CERTS: "/etc/root.crt", ...volume && { GAME_STORAGE: "embedded" } }
      return new Container(image, { address, env, etc, network, volume }).serving(edge)
    },
    stop: async (server: Container): Promise<void> => {
      server.signal("SIGTERM")
      assert.equal((await server.end(30_000)).code, 0, await server.said())
    }
  }
}
