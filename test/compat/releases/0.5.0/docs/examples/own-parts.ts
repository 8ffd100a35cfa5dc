import { NodeRuntime } from "@effect/platform-node"
import { Console, Effect, Layer, Schedule, Stream } from "effect"
import { BeatChannelNone, Engine, MessageQueuesBounded, PeerLinksOver } from "hostless/layers"
import { PeerId } from "hostless/protocol"
import { ClusterConfig, CurrentGame, Discovery, Election, NodeIdentity, type Place } from "hostless/services"
import { createHash } from "node:crypto"
import { mkdirSync, readdirSync, rmSync } from "node:fs"
import { createConnection, createServer, type Socket } from "node:net"
import { join } from "node:path"
import { Taps } from "./own-game.js"

/** Each node creates its socket in this directory. */
const directory = process.env["SOCKETS"] ?? "/tmp/taps"
const place: Place = { address: "127.0.0.1", port: process.pid % 65_535 + 1 }
const pathOf = ({ port }: Place) => join(directory, `${port}`)

/** Backpressure: frames stay in the link's outbox while the socket is full. */
const wire = (socket: Socket, end: PeerLinksOver.LinkEnd): PeerLinksOver.Wire => {
  const send = () => {
    while (!socket.writableNeedDrain) {
      const frames = end.outbox.takeAll()
      if (frames.length === 0) return
      for (const frame of frames) socket.write(frame)
    }
  }
  socket.on("data", end.receive.bind(end)).on("drain", send)
  socket.on("error", ({ message }) => end.ended("reset", message)).on("close", () => end.ended("closed", "closed"))
  return {
    remote: "a local process",
    ends: null,
    wake: send,
    end: () => {
      send()
      socket.end()
    },
    destroy: () => void socket.destroy()
  }
}

const transport = Effect.acquireRelease(
  Effect.sync(() => {
    mkdirSync(directory, { recursive: true })
    return createServer().listen(pathOf(place))
  }),
  (server) => Effect.sync(() => server.close())
).pipe(Effect.map((server): PeerLinksOver.Transport<Socket> => ({
  place,
  wire,
  listen: (taken) => server.on("connection", taken),
  connect: (to, connected, failed) => {
    const socket = createConnection(pathOf(to))
    socket.once("connect", () => connected(socket)).once("error", ({ message }) => failed(message))
    return () => {
      if (socket.connecting) socket.destroy()
    }
  }
})))

const discovery = Layer.succeed(Discovery, {
  // The socket file itself is the announcement.
  announce: () => Effect.addFinalizer(() => Effect.sync(() => rmSync(pathOf(place), { force: true }))),
  announcements: Stream.never,
  places: Stream.repeatEffectWithSchedule(
    Effect.sync(() => readdirSync(directory).map((port) => ({ ...place, port: Number(port) }))),
    Schedule.spaced("1 second")
  ).pipe(Stream.flattenIterables, Stream.filter(({ port }) => port !== place.port)),
  otherGames: Effect.succeed([]),
  rejected: Effect.succeed(0)
})

/** Derives a stable id from an account name. Nothing is stored. */
const identity = (account: string) => {
  const digits = createHash("sha256").update(account).digest("hex")
  const peerId = PeerId.make(
    `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-8${digits.slice(17, 20)}-${
      digits.slice(20, 32)
    }`
  )
  return Layer.succeed(NodeIdentity, {
    peerId,
    name: account,
    incarnation: Date.now(),
    acceptedBefore: null,
    accept: () => Effect.void
  })
}

const node = Engine.layer.pipe(
  Layer.provideMerge(PeerLinksOver.layer(transport)),
  Layer.provideMerge(discovery),
  Layer.provideMerge(BeatChannelNone.layer),
  Layer.provideMerge(MessageQueuesBounded.layer),
  Layer.provideMerge(identity(process.argv[2] ?? "Ada")),
  Layer.provideMerge(ClusterConfig.layerConfig),
  Layer.provideMerge(CurrentGame.layer(Taps))
)

const program = Effect.flatMap(
  Election,
  ({ changes }) =>
    Stream.runForEach(
      changes,
      ({ cause, reign, role }) => Console.log(`${role}: epoch ${reign?.epoch ?? "none"}, ${cause}`)
    )
)

NodeRuntime.runMain(Effect.provide(program, node))
