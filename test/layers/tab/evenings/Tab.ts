/** One page with its Workers. It runs the real `host`, client, node, slots and signalling. */
import { Effect, Mailbox } from "effect"
import type { HostOptions } from "../../../../src/browser/client/HostOptions.ts"
import { hostIn } from "../../../../src/browser/client/tab/Hosting.ts"
import type { FromWorker, Question, ToWorker } from "../../../../src/browser/client/tab/Messages.ts"
import type { Page } from "../../../../src/browser/client/tab/Page.ts"
import * as Bridge from "../../../../src/browser/webrtc/Bridge.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { identityOf } from "../../../../src/games/GameIdentity.ts"
import * as ReplicaLayers from "../../../../src/layers/tab/ReplicaLayers.ts"
import * as TabEngines from "../../../../src/layers/tab/TabEngines.ts"
import type { EngineLoader } from "../../../../src/layers/tab/TabNode.ts"
import type { TabState } from "../../../../src/protocol/Heartbeat.ts"
import { listen } from "../../../../src/protocol/PagePorts.ts"
import { serve } from "../../../../src/worker/Serving.ts"
import * as Homes from "../../network/webrtc/homes.ts"
import { type Browser, WebStorage } from "./Browser.ts"
import { Thread, type World } from "./World.ts"

export type Internet = Effect.Effect.Success<ReturnType<typeof Homes.make>> & { homes: number }

/** Unless it `isMeet`, the meeting server carries no frames. */
export const internetIn = (world: World, isMeet = false, hasWitness = true) =>
  new Promise<Internet>((resolve) =>
    world.fork(Effect.scoped(
      Effect.flatMap(Homes.make({ isMeet, hasWitness }), (made) => {
        resolve(Object.assign(made, { homes: 0 }))
        return Effect.never
      })
    ))
  )

/** Delivers in order, and only while its tab runs. */
class Port {
  other!: Port
  private readonly queue: Array<unknown> = []
  private readonly listeners = new Set<(event: { data: unknown }) => void>()
  private isStarted = false
  private isClosed = false

  constructor(private readonly thread: Thread) {}

  addEventListener(type: string, listener: (event: { data: unknown }) => void) {
    if (type === "message") this.listeners.add(listener)
  }

  removeEventListener(_type: string, listener: (event: { data: unknown }) => void) {
    this.listeners.delete(listener)
  }

  start() {
    this.isStarted = true
    for (const _ of this.queue) this.thread.post(this.deliver)
  }

  close() {
    this.isClosed = true
  }

  postMessage(data: unknown) {
    if (this.isClosed) return
    this.other.queue.push(data)
    if (this.other.isStarted) this.thread.post(this.other.deliver)
  }

  private readonly deliver = () => {
    if (this.isClosed || this.queue.length === 0) return
    const data = this.queue.shift()
    for (const listener of this.listeners) listener({ data })
  }
}

export class Tab {
  isOpen = true
  isFrozen = false
  isSlow = false
  /** Replaces the loader of the engine and the rules. */
  load: EngineLoader | null = null
  isPublished = (): boolean | null => null
  isOnline = true
  private bytesPerMs = Infinity
  /** The name of the slot that this tab has locked. */
  slot: string | null = null
  state: TabState = "visible"
  readonly main: Thread
  private readonly threads: Array<Thread>
  private readonly watchers = new Set<{ changed: (state: TabState) => void; closing: () => void }>()
  readonly homes: Array<number> = []
  private readonly page: Page

  constructor(
    private readonly world: World,
    private readonly internet: Internet,
    readonly browser: Browser,
    readonly name: string,
    public url = "https://game.test/",
    readonly session = new WebStorage()
  ) {
    this.threads = [this.main = this.thread()]
    const profile = browser.profile(this.main.clock, this)
    this.page = {
      ...profile,
      session: () => session,
      local: () => browser.local,
      lock: async (slot, waitMs, lost) => {
        const release = await profile.lock(slot, waitMs, lost)
        if (release !== null) this.slot = slot
        return release
      },
      url: () => this.url,
      replaceUrl: (next) => void (this.url = next),
      isEmbedded: false,
      site: "/",
      isPublished: async () => this.isPublished(),
      browser: name,
      languages: ["en"],
      state: () => this.state,
      isSlow: () => this.isSlow,
      isOnline: () => this.isOnline,
      watch: (changed, closing, signal) => {
        const watcher = { changed, closing }
        this.watchers.add(watcher)
        signal.addEventListener("abort", () => this.watchers.delete(watcher))
      },
      channel: this.channel,
      meeting: () => {
        this.homes.push(internet.homes++)
        this.narrow(this.bytesPerMs)
        const { meeting } = internet.driversOf(this.homes.at(-1)!)
        return (topic, emit) => {
          const { port1, port2 } = this.channel()
          listen(port1, emit)
          return meeting(topic, (event) => port2.postMessage(event))
        }
      },
      serve: (port, _servers, meeting) => {
        const home = this.homes.at(-1)!
        Bridge.serve(port, { rtc: internet.driversOf(home).rtc, meeting: meeting! })
        return { close: () => internet.closePage(home) }
      },
      probe: async () => ({
        stun: "unnamed",
        nat: "unknown",
        turn: "unnamed",
        hasCredentialsFailed: false,
        isRelayOnly: false
      }),
      nodes: new Map()
    }
  }

  get clock() {
    return this.main.clock
  }

  host<G extends AnyGame>(options: HostOptions<G>) {
    const site = { relays: [], iceServers: [], timeouts: {}, onAbsence: () => {} }
    return hostIn(this.page, options, { ...site, worker: () => this.worker(options.game) })
  }

  /** A crashed tab says no goodbye. */
  close(how: "close" | "crash" = "close") {
    if (how === "close" && !this.isFrozen) { for (const { closing } of this.watchers) closing() }
    this.isOpen = false
    for (const thread of this.threads) thread.process.crash()
    for (const home of this.homes) this.internet.kill(home)
    this.browser.release(this)
  }

  /** Limits the device's link in each direction. */
  narrow(bytesPerMs: number) {
    this.bytesPerMs = bytesPerMs
    for (const home of this.homes) this.internet.narrow(home, bytesPerMs)
  }

  loseNetwork(seemsOnline = false) {
    this.isOnline = seemsOnline
    for (const home of this.homes) this.internet.kill(home)
  }

  regainNetwork() {
    this.isOnline = true
    this.internet.revive(this.homes.at(-1)!)
  }

  show(state: TabState) {
    this.state = state
    for (const { changed } of this.watchers) changed(state)
  }

  freeze(isAsleep: boolean) {
    this.isFrozen = true
    for (const thread of this.threads) thread.freeze(isAsleep)
  }

  thaw() {
    this.isFrozen = false
    for (const thread of this.threads) thread.thaw()
    this.show("visible")
  }

  private readonly channel = () => {
    const [port1, port2] = [new Port(this.main), new Port(this.main)]
    ;[port1.other, port2.other] = [port2, port1]
    return { port1, port2 } as unknown as MessageChannel
  }

  private thread() {
    return Object.assign(new Thread(this.world), { aheadMs: () => this.browser.aheadMs })
  }

  private worker(game: AnyGame) {
    const thread = this.thread()
    this.threads.push(thread)
    const { port1: outside, port2: inside } = this.channel()
    const post = (message: FromWorker) => inside.postMessage(message, [])
    const ask = (question: Question) =>
      Effect.async<unknown>((resume) => {
        const { port1, port2: port } = this.channel()
        listen(port1, (reply) => resume(Effect.succeed(reply)))
        post({ ...question, port })
      })
    const program = Effect.flatMap(Mailbox.make<ToWorker>(), (inbox) => {
      listen<ToWorker>(inside, (message) => inbox.unsafeOffer(message))
      const load = Effect.suspend(() => this.load ?? Effect.succeed(ReplicaLayers.layer(TabEngines.either, game)))
      return serve(load, Effect.succeed(identityOf(game)), {
        inbox,
        post,
        ask,
        locks: this.browser.nodeLocks(this),
        openDatabase: this.browser.open
      })
    })
    this.world.fork(program, `${this.name} node`, thread)
    outside.start()
    return Object.assign(outside, { terminate: () => thread.process.crash() }) as unknown as Worker
  }
}
