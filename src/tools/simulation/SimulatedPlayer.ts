/** A thin client of a simulated server cluster, played by a bot. */
import { Effect, Layer, Stream } from "effect"
import type { Listener } from "../../core/client/session/Hearing.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as VirtualClients from "../../layers/node/virtual/VirtualClients.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import { type Client, GameClient, type ShownView } from "../../services/clients/GameClient.ts"
import { type ProcessObserver, type ProcessOptions, SimulatedProcess } from "./SimulatedProcess.ts"

export interface PlayerObserver extends ProcessObserver {
  readonly showed: (player: SimulatedPlayer, shown: ShownView) => void
  /** Called synchronously for every decoded view. Unlike `showed`, it skips none. */
  readonly confirmed: (player: SimulatedPlayer, shown: ShownView) => void
}

export interface Options extends ProcessOptions {
  readonly observer: PlayerObserver
  readonly game: AnyGame
  /** Whether its machine has yet to be upgraded. */
  readonly isOld: boolean
  readonly cluster: string
  /** The invitation of a private cluster. The client is given only its player key. */
  readonly invitation?: Invitation.Invitation | undefined
}

export class SimulatedPlayer extends SimulatedProcess {
  /** Its seat in a view. It is tracked only in a game with events. */
  seatIn: (shown: ShownView) => Listener["seat"] = () => "awaited"

  constructor(private readonly options: Options) {
    super(options)
  }

  get game(): AnyGame {
    return this.options.game
  }

  /** Every second client extrapolates and is sent only what it cannot predict, like a browser page. */
  get foresees(): boolean {
    return this.slot % 2 === 0
  }

  protected override main() {
    return Effect.raceFirst(
      // Waits for a server indefinitely.
      Effect.flatMap(this.connect(), (context) => Effect.provide(this.life(), context)),
      this.asksToLeave
    )
  }

  private connect() {
    const { cluster, game, invitation, isOld, lan, peerId } = this.options
    const playerKey = invitation && Invitation.playerKeyOf(invitation)
    return Effect.catchAll(
      Layer.build(
        VirtualClients.layer(lan, {
          machine: peerId,
          cluster,
          playerKey,
          foresees: this.foresees,
          games: { [game.name]: game }
        })
      ),
      // An upgraded server refuses it, and its player then waits for the new version.
      (error) => isOld ? Effect.never : Effect.die(error)
    )
  }

  private life() {
    const { observer } = this.options
    return Effect.gen(this, function*() {
      this.runs()
      const client = yield* GameClient
      yield* Effect.forkScoped(
        Stream.runForEach(client.notices, (notice) => Effect.sync(() => observer.noticed(this, notice)))
      )
      yield* Effect.forkScoped(
        Stream.runForEach(client.watch(mainRoom), (shown) => Effect.sync(() => observer.showed(this, shown)))
      )
      yield* client.follow(mainRoom, (shown) => observer.confirmed(this, shown))
      const bot = this.play(0)
      yield* this.game.Event === undefined ? bot : Effect.provideService(bot, GameClient, this.tracking(client))
    })
  }

  private tracking(client: Client): Client {
    const take: Client["take"] = (...all) =>
      Effect.suspend(() => {
        this.seatIn = () => "awaited"
        return Effect.tapBoth(client.take(...all), {
          onFailure: () => Effect.sync(() => this.seatIn = () => null),
          onSuccess: (held) => Effect.sync(() => this.seatIn = (shown) => held.within(shown) ?? "awaited")
        })
      })
    return { ...client, take }
  }
}
