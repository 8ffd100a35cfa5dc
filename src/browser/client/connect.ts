/** Connects an app to a room. */
import { toolsOf } from "../../games/ClientTools.ts"
import type { AnyGame } from "../../games/Game.ts"
import { gameProblem } from "../../games/Given.ts"
import { type Clock, systemClock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import { type ConnectOptions, warnOfUnknown } from "./ConnectOptions.ts"
import type { GameRoom } from "./Context.ts"
import * as Opening from "./Opening.ts"
import { reach } from "./reach.ts"
import type { ReplayRoom } from "./Replay.ts"
import type { Room } from "./Room.ts"
import { notSaved } from "./saved/MatchIndex.ts"
import { withFaultNotice } from "./tab/SiteFolder.ts"
import { guarded } from "./Tracking.ts"

/**
 * Connects to a room and takes a seat. Resolves once the first view has arrived, or rejects with a `ClientError`. From
 * then on the room reconnects by itself, to another node if necessary. In a page that `hostless build` has written, it
 * first offers to start a game or joins the one in the link, with a node in this tab.
 * @example
 * ```ts
 * import { connect } from "hostless/client"
 * import { Gather } from "hostless/games"
 *
 * const room = await connect({ game: Gather, name: "Ada" })
 * room.onView((view) => console.log(view))
 * ```
 */
export function connect<G extends AnyGame>(
  options: ConnectOptions<G> & { readonly replay: string }
): Promise<ReplayRoom<G>>
export function connect<G extends AnyGame>(options: ConnectOptions<G>): Promise<GameRoom<G>>
export async function connect<G extends AnyGame>(options: ConnectOptions<G>): Promise<GameRoom<G>> {
  const gameMistake = gameProblem("connect()", options.game)
  if (gameMistake !== null) throw new ClientError("invalid", gameMistake)
  warnOfUnknown(options)
  if (options.replay !== undefined) return await connectIn(options, null, systemClock) as never
  // @ts-expect-error Only Vite defines `env`. A bundler must see it here, without a cast, to drop the check.
  if (!import.meta.env?.PROD && "hostlessFrame" in globalThis) return await connectInFrame(options) as never
  await toolsOf(options.game).rules?.prepare(options.game)
  let arrived!: () => void
  const tab = await Opening.tabOfSite(options, new Promise((resolve) => arrived = resolve))
  return withFaultNotice(await connectIn(options, tab, systemClock).finally(arrived)) as never
}

/** The global `hostlessFrame`, which exists only in the inspector's frames. */
export type FrameHook = (options: ConnectOptions, connect: (options: ConnectOptions) => Promise<Room>) => Promise<Room>

export const connectInFrame = async <G extends AnyGame>(options: ConnectOptions<G>): Promise<Room<G>> => {
  await toolsOf(options.game).rules?.prepare(options.game)
  const hook: FrameHook = Reflect.get(globalThis, "hostlessFrame")
  return await hook(options as ConnectOptions, (own) => connectIn(own, null, systemClock)) as Room<G>
}

/** Connects with this clock, and through the tab's own node if there is one. */
export const connectIn = async <G extends AnyGame>(
  given: ConnectOptions<G>,
  tab: Opening.Tab | null,
  clock: Clock
): Promise<Room<G>> => {
  const options: ConnectOptions<G> = typeof given.track === "function"
    ? { ...given, track: guarded(given.track) }
    : given
  if (options.replay !== undefined) {
    return await (await import("./replay/PlayedRoom.ts")).openReplay(options as ConnectOptions, clock) as Room as Room<
      G
    >
  }
  if (![undefined, true, false, "lobby"].includes(options.roomList)) {
    throw new ClientError("invalid", "roomList must be true, false or \"lobby\".")
  }
  if (options.predicts === "everything" && options.game.rewind !== undefined) {
    throw new ClientError(
      "invalid",
      "With predicts: \"everything\", the page draws no past for the game's rewind to restore."
    )
  }
  const { autoJoin = true, resume, spectate } = options
  if (tab !== null && (options.quickMatch || options.party || options.game.Effect !== undefined)) {
    throw new ClientError("invalid", "Quick match, parties and effects need a server, but this game runs between tabs.")
  }
  // A second claim would find the seat locked by the first.
  let claiming: Promise<void> | null | undefined
  return reach(options as ConnectOptions, tab, clock, async (room, opening) => {
    const loading = room.load()
    if (loading) await loading
    // The start screen asks for a name if the app has not.
    const typed = opening.seats.last.token === null ? tab?.node.visitor.name ?? undefined : undefined
    // A game between tabs is unlisted as a whole, and its code has been used by now.
    const asked = tab === null ? options : { ...options, code: undefined, unlisted: false }
    const invited = asked.code !== undefined || asked.unlisted || asked.party || asked.quickMatch
      ? null
      : opening.invitedRoom
    const choice = { ...asked, name: options.name ?? typed, room: options.room ?? invited ?? undefined }
    const role = spectate === true ? "watch" : autoJoin ? "play" : "resume"
    if (resume === undefined) {
      claiming ??= room.keeper?.claim(choice, role)
      if (claiming) await claiming
      await room.finder.enter(choice, role, true)
    } else if (tab !== null) await room.finder.enter({ ...choice, room: undefined }, role, true)
    else if (room.keeper === null) throw notSaved()
    else {
      const others = { ...options, code: undefined, party: false, quickMatch: false, unlisted: false }
      await room.keeper.resume(resume, (saved) => room.finder.enter({ ...others, ...saved }, "play", true))
    }
    opening.useLink()
    room.notices.handedOver()
    return room as Room as Room<G>
  })
}
