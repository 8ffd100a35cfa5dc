/** The commands of `hostless`, and their headings in its help. */
import type { Commands } from "./cli/CommandLine.ts"
import type { Groups } from "./cli/Help.ts"

export const commands: Commands = {
  backup: async () => (await import("./host/Backup.ts")).command,
  bench: async () => (await import("./measure/Bench.ts")).load(process.argv.slice(2)),
  build: async () => (await import("./make/Build.ts")).command,
  convert: async () => (await import("./cluster/Convert.ts")).command,
  demo: async () => (await import("./look/Demo.ts")).command,
  doctor: async () => (await import("./look/Doctor.ts")).command,
  drain: async () => (await import("./cluster/Cluster.ts")).drain,
  gateway: async () => (await import("./cluster/Cluster.ts")).gateway,
  inspect: async () => (await import("./look/Inspect.ts")).command,
  join: async () => (await import("./play/Join.ts")).command,
  lab: async () => (await import("./look/Lab.ts")).lab,
  list: async () => (await import("./play/List.ts")).command,
  load: async () => (await import("./measure/Load.ts")).command,
  lobby: async () => (await import("./host/Lobby.ts")).command,
  maelstrom: async () => (await import("./measure/Bench.ts")).maelstrom,
  meet: async () => (await import("./host/Meet.ts")).command,
  members: async () => (await import("./host/Members.ts")).command,
  new: async () => (await import("./make/New.ts")).command,
  play: async () => (await import("./play/Play.ts")).command,
  recover: async () => (await import("./host/Recover.ts")).command,
  rehearse: async () => (await import("./host/Rehearse.ts")).command,
  relay: async () => (await import("./host/Relay.ts")).command,
  replay: async () => (await import("./look/Replay.ts")).command,
  restore: async () => (await import("./host/Restore.ts")).command,
  rooms: async () => (await import("./play/Rooms.ts")).command,
  runner: async () => (await import("./cluster/Cluster.ts")).runner,
  serve: async () => (await import("./host/Serve.ts")).command,
  simulate: async () => (await import("./measure/Simulate.ts")).command,
  status: async () => (await import("./look/Status.ts")).command,
  trace: async () => (await import("./look/Lab.ts")).trace,
  voters: async () => (await import("./host/Voters.ts")).command
}

export const groups: Groups = {
  Play: ["play", "join", "list", "rooms"],
  Make: ["new", "build"],
  Host: ["serve", "rehearse", "backup", "restore", "members", "voters", "meet", "relay", "lobby", "recover"],
  Cluster: ["runner", "gateway", "drain", "convert"],
  Look: ["status", "inspect", "doctor", "replay", "trace", "lab", "demo"],
  Measure: ["bench", "load", "simulate", "maelstrom"]
}
