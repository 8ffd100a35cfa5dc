/** Everything that the inspector adds to a dev node. Give the node `measured(game)`, and provide it with `layer`. */
import { Context, Deferred, Effect, Layer, type Scope } from "effect"
import { Meters } from "../../core/diagnosis/timeline/Meters.ts"
import { currentOf } from "../../core/diagnosis/timeline/Timelines.ts"
import * as BotProfiles from "../../core/host/BotProfiles.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { isVacant } from "../../core/room/Vacancies.ts"
import type { AnyGame } from "../../games/Game.ts"
import { type Rule, wrapRules } from "../../games/Mutations.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { ControlAnswer, ControlName, ControlRequest } from "../../protocol/Inspection.ts"
import type { GameClient } from "../../services/clients/GameClient.ts"
import { RoomsError } from "../../services/clients/RoomsError.ts"
import type { CurrentGame } from "../../services/host/CurrentGame.ts"
import { every, organ, runner } from "../../services/node/Organs.ts"
import * as BotsPlaying from "../clients/BotsPlaying.ts"
import type { Call } from "../rooms/Queries.ts"
import { roomOf } from "../rooms/Requests.ts"
import { DevHooks } from "../ticking/DevHooks.ts"
import { act, pause, seek, skip, step, vacate } from "./Controls.ts"
import { DevHost } from "./DevHost.ts"
import { type Engine, ofHost, ofLeader } from "./Engines.ts"
import { load, save } from "./Files.ts"
import type { Quietly } from "./Replaying.ts"
import { misfitOf, type Rerun, rerun } from "./Rerunning.ts"

type Control<Name extends ControlName> = (
  host: DevHost,
  room: RoomId,
  request: ControlRequest<Name>
) => Call<ControlAnswer<Name> | RoomState>

const informEveryMs = 20
/** A suspended room lets a bot wait for its seat. */
const botSeatedWithinMs = 2_000

/** After a restart, the bots of the dev server return to their seats within this time. */
const botsReturnWithinMs = 2_000

export class CurrentDevRooms extends Context.Reference<CurrentDevRooms>()("hostless/CurrentDevRooms", {
  defaultValue: (): DevRooms | null => null
}) {}

export class DevRooms {
  /** Null until the node has started. */
  host: DevHost | null = null
  private runBot: (bot: Effect.Effect<unknown, never, CurrentGame | GameClient>) => unknown = () => {}
  private isQuiet = false
  private readonly meters = new Meters()
  private readonly inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)

  /** `quietly` mutes the rules' logs. */
  constructor(private readonly options: { readonly quietly: Quietly }) {}

  readonly layer: Layer.Layer<never> = Layer.merge(
    Layer.succeed(CurrentDevRooms, this),
    Layer.succeed(DevHooks, {
      startHost: (host) => this.start(ofHost(host)),
      startLeader: (leader) => this.start(ofLeader(leader)),
      startClients: Effect.map(runner<CurrentGame | GameClient>("inspector's bots"), (run) => void (this.runBot = run)),
      applied: (state, event) => this.host?.timelines.applied(state, event),
      logged: (...logged) => this.quietly(() => this.host?.timelines.logged(...logged)),
      sent: (...sent) => this.meters.sent(...sent)
    })
  )

  private start(engine: Engine): Effect.Effect<void, never, Scope.Scope> {
    this.host = new DevHost(engine, this.quietly)
    return Effect.asVoid(organ("timeline sender", every(informEveryMs, this.host.inform)))
  }

  readonly quietly: Quietly = (run) => {
    this.isQuiet = true
    try {
      return this.options.quietly(run)
    } finally {
      this.isQuiet = false
    }
  }

  measured(game: AnyGame): AnyGame {
    const timed = (name: string, rule: Rule): Rule => (...given) => {
      const nowMs = this.isQuiet ? undefined : this.host?.context.nowMs
      if (nowMs === undefined) return rule(...given)
      const [sinceMs, result] = [nowMs(), rule(...given)]
      this.meters.called(name, nowMs() - sinceMs)
      return result
    }
    return { ...wrapRules(game, timed), initial: timed("initial", game.initial.bind(game) as Rule) }
  }

  /** Run it after every change of the rules. The host reruns the rooms whose states do not fit them. */
  readonly rerun: Effect.Effect<ReadonlyArray<Rerun>> = this.inTurn(Effect.suspend(() => {
    const { host } = this
    this.meters.forgetRules()
    if (host === null || !host.engine.isHost()) return Effect.succeed([])
    const { context: { game }, ids, stateOf } = host.engine
    return Effect.forEach(
      ids().filter((room) => misfitOf(game, stateOf(room)!) !== null),
      (room) =>
        Effect.catchAll(
          rerun(host, room),
          ({ detail }) => Effect.succeed({ room, notice: `Cannot rerun the moves of room "${room}". ${detail}` })
        )
    )
  }))

  control<Name extends ControlName>(name: Name, request: ControlRequest<Name>): Call<ControlAnswer<Name>> {
    return this.inTurn(Effect.gen(this, function*() {
      const { host } = this
      if (host === null) return yield* new RoomsError({ reason: "unavailable", detail: "This node is still starting." })
      const answer = yield* this.controls[name](host, yield* roomOf(request.id), request)
      return ("lineage" in answer ? { current: currentOf(answer) } : answer) as ControlAnswer<Name>
    }))
  }

  private readonly bot: Control<"bot"> = (host, room, { level = "medium" }) =>
    Effect.gen(this, function*() {
      const [[state], token] = [yield* host.find(room), yield* BotsPlaying.freshToken]
      const profile = BotProfiles.choose(token, state.seats.map((record) => record.profile))
      const seated = yield* Deferred.make<void, RoomsError>()
      const record = (): void => Deferred.unsafeDone(seated, Effect.void)
      this.runBot(Effect.catchAll(BotsPlaying.play({ room, token, profile, level, record }), ({ _tag, message }) =>
        _tag === "BotFailedError"
          ? Effect.logWarning(message)
          : Deferred.fail(seated, new RoomsError({ reason: "conflict", detail: `Cannot add a bot. ${message}` }))))
      return yield* Effect.as(Effect.timeoutOption(seated, botSeatedWithinMs), state)
    })

  /** Gives each vacant seat of a bot a new one, for which the game would otherwise wait. */
  private refill(host: DevHost, room: RoomId): Effect.Effect<void> {
    const fill = Effect.flatMap(host.find(room), ([state]) =>
      Effect.forEach(
        phaseOf(state).plays ? state.seats.filter((record) => record.profile.bot && isVacant(record)) : [],
        () => this.bot(host, room, { id: room })
      ))
    return Effect.ignore(Effect.delay(this.inTurn(fill), botsReturnWithinMs))
  }

  private readonly measure: Control<"measure"> = (host, room) =>
    Effect.map(host.find(room), ([{ seats }]) => {
      const own = seats.flatMap(({ node, seat }) => node === host.context.self ? seat : [])
      return this.meters.read(room, own, host.context.wallMs())
    })

  private readonly controls: { readonly [Name in ControlName]: Control<Name> } = {
    pause,
    play: (host, room) => Effect.tap(host.play(room), () => void this.runBot(this.refill(host, room))),
    seek,
    step,
    skip,
    act,
    vacate,
    save,
    load,
    bot: this.bot,
    measure: this.measure
  }
}
