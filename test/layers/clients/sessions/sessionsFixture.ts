/** Clients without a transport, over an in-memory game, in the test's virtual time. */
import { Context, Effect, Layer, type Scope } from "effect"
import { sourceOf } from "../../../../src/core/network/admission/Source.ts"
import * as SessionsServed from "../../../../src/layers/clients/sessions/SessionsServed.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { type FromNode, readFromNode } from "../../../../src/protocol/ViewBits.ts"
import { Rejections } from "../../../../src/services/clients/Rejections.ts"
import { type Served, ServedClient } from "../../../../src/services/clients/ServedClient.ts"
import {
  type AttachedSession,
  type SessionEnd,
  Sessions,
  type SessionSocket
} from "../../../../src/services/clients/Sessions.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { MemoryGame, type MemoryGameOptions } from "./memoryGame.ts"
import type { Saying } from "./sessionClient.ts"

type Tag = FromNode["_tag"]
type Told<T extends Tag> = Extract<FromNode, { readonly _tag: T }>

export const joining = (room: string, token: string | null = null, version: number = protocolVersion): Saying => ({
  _tag: "join",
  version,
  subscription: 1,
  room,
  seat: token === null ? null : { token, sender: token, profile: { name: "Ada", color: "#3355aa" } }
})

/** Runs every fiber until it blocks. */
export const settle = Effect.repeatN(Effect.yieldNow(), 40)

export class DeskScreen {
  readonly messages: Array<FromNode> = []
  /** The messages received on the newest-wins channel. */
  readonly newest: Array<FromNode> = []
  /** The reason for each disconnect. */
  readonly ends: Array<SessionEnd> = []
  /** The tags of the messages that shared a write. */
  readonly pairs: Array<ReadonlyArray<Tag>> = []
  asked = 0
  buffered = 0
  private readonly attached: AttachedSession

  constructor(screens: Context.Tag.Service<Sessions>, isLossy = false, from = "127.0.0.1") {
    const keep = (into: Array<FromNode>) => (body: Uint8Array) => void into.push(readFromNode(body)!)
    const socket: SessionSocket = {
      hasFlowControl: true,
      isOpen: () => this.ends.length === 0,
      bufferedBytes: () => this.buffered,
      send: keep(this.messages),
      sendBoth: (...bodies) => {
        bodies.forEach(keep(this.messages))
        this.pairs.push(this.messages.slice(-2).map(({ _tag }) => _tag))
      },
      sendNewest: isLossy ? keep(this.newest) : null,
      ask: () => void this.asked++,
      end: (why) => void this.ends.push(why)
    }
    this.attached = screens.attach(socket, sourceOf(from))
  }

  /** Sends these in order, and waits until they have been handled. */
  say(...messages: ReadonlyArray<Saying>): Effect.Effect<void> {
    return Effect.suspend(() => {
      this.tell(...messages)
      return settle
    })
  }

  /** Sends these without waiting. */
  tell(...messages: ReadonlyArray<Saying>): void {
    for (const message of messages) this.attached.receive(encodeBody(message, "msgpack"))
  }

  join(room: string, token: string | null = null, version: number = protocolVersion): Effect.Effect<void> {
    return this.say(joining(room, token, version))
  }

  /** Sends a message that matches no schema. */
  babble(times: number): void {
    for (let i = 0; i < times; i++) this.attached.receive(i % 2 === 0 ? null : new Uint8Array([1, 2, 3]))
  }

  heard(): void {
    this.attached.heard()
  }

  drained(): void {
    this.attached.drained()
  }

  get gone(): Effect.Effect<void> {
    return Effect.suspend(() => {
      this.attached.gone()
      return settle
    })
  }

  all<T extends Tag>(...tags: ReadonlyArray<T>): ReadonlyArray<Told<T>> {
    return this.messages.filter((message): message is Told<T> => (tags as ReadonlyArray<Tag>).includes(message._tag))
  }

  last<T extends Tag>(tag: T): Told<T> | undefined {
    return this.all(tag).at(-1)
  }
}

/** `client` modifies the game's own client. */
export const house = (
  options: Partial<MemoryGameOptions> & { readonly client?: (client: Served) => Served } = {},
  game: MemoryGame = new MemoryGame({ game: Gather, ...options })
): Effect.Effect<
  {
    readonly game: MemoryGame
    readonly screens: Context.Tag.Service<Sessions>
    readonly rejected: Effect.Effect<number>
    readonly open: (isLossy?: boolean, from?: string) => DeskScreen
    readonly tick: Effect.Effect<void>
  },
  never,
  Scope.Scope
> =>
  Effect.gen(function*() {
    const client = ServedClient.layer(Effect.succeed((options.client ?? ((same) => same))(game.client)))
    const context = yield* Layer.build(
      SessionsServed.layer.pipe(Layer.provideMerge(Rejections.layer), Layer.provide(Layer.merge(game.layer, client)))
    )
    const screens = Context.get(context, Sessions)
    yield* settle
    return {
      game,
      screens,
      rejected: Context.get(context, Rejections).count,
      open: (isLossy, from) => new DeskScreen(screens, isLossy, from),
      tick: Effect.zipRight(Effect.sync(() => game.tick(() => 0.5)), settle)
    }
  })
