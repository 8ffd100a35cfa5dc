/** The `hostless` command. */
import * as CommandLine from "./CommandLine.ts"

CommandLine.runHostless({
  backup: async () => (await import("./Backup.ts")).command,
  bench: async () => (await import("./Bench.ts")).load(process.argv.slice(2)),
  build: async () => (await import("./Build.ts")).command,
  demo: async () => (await import("./Demo.ts")).command,
  doctor: async () => (await import("./Doctor.ts")).command,
  drain: async () => (await import("./Cluster.ts")).drain,
  gateway: async () => (await import("./Cluster.ts")).gateway,
  inspect: async () => (await import("./Inspect.ts")).command,
  join: async () => (await import("./Join.ts")).command,
  lab: async () => (await import("./Lab.ts")).lab,
  list: async () => (await import("./List.ts")).command,
  load: async () => (await import("./Load.ts")).command,
  lobby: async () => (await import("./Lobby.ts")).command,
  maelstrom: async () => (await import("./Bench.ts")).maelstrom,
  meet: async () => (await import("./Meet.ts")).command,
  members: async () => (await import("./Members.ts")).command,
  new: async () => (await import("./New.ts")).command,
  play: async () => (await import("./Play.ts")).command,
  recover: async () => (await import("./Recover.ts")).command,
  rehearse: async () => (await import("./Rehearse.ts")).command,
  relay: async () => (await import("./Relay.ts")).command,
  replay: async () => (await import("./Replay.ts")).command,
  restore: async () => (await import("./Restore.ts")).command,
  rooms: async () => (await import("./Rooms.ts")).command,
  runner: async () => (await import("./Cluster.ts")).runner,
  serve: async () => (await import("./Serve.ts")).command,
  simulate: async () => (await import("./Simulate.ts")).command,
  status: async () => (await import("./Status.ts")).command,
  trace: async () => (await import("./Lab.ts")).trace,
  voters: async () => (await import("./Voters.ts")).command
}, {
  Play: ["play", "join", "list", "rooms"],
  Make: ["new", "build"],
  Host: ["serve", "rehearse", "backup", "restore", "members", "meet", "relay", "lobby", "recover"],
  Cluster: ["runner", "gateway", "drain", "voters"],
  Look: ["status", "inspect", "doctor", "replay", "trace", "lab", "demo"],
  Measure: ["bench", "load", "simulate", "maelstrom"]
})
