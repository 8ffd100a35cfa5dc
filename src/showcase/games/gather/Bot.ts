/**
 * Gather's bot. It runs for items that it can reach first, chases players when that pays better, and flees while it
 * wears the crown. It has a human reaction time, sometimes picks the second-best target, and steers without jitter even
 * when its view is a few ticks old.
 */
import type { Bot } from "../Bots.ts"
import { gatherRules, xMax, yMax } from "./Field.ts"
import type { GatherInput, GatherPlace, GatherPlayer, GatherView } from "./Schemas.ts"
import { takesPart } from "./Scoring.ts"

/** A target: a position, with the seat of the player there if the bot is chasing one. */
interface Aim extends GatherPlace {
  readonly prey?: string
}

/** The bot's state between ticks. */
export interface GatherBotMemory {
  /** The current target, or null. The item there may be gone by now. */
  readonly aim: Aim | null
  /** Ticks until it reacts to a better target, or null if there is none. */
  readonly reactTicks: number | null
  /** It stops moving along an axis within this many pixels of its target. Chosen at random for each target. */
  readonly stopWithin: number
  /** The last input it sent. */
  readonly asked: GatherInput
  /** For how many ticks the view has not shown the direction it wants. */
  readonly unheardTicks: number
}

/** A human reaction time. */
const reactMsMin = 150
const reactMsMax = 350

/** A new target must be this much quicker to reach before the bot switches to it. */
const changeOfMindMs = 250

/** The cost penalty for an item that another player would reach first. */
const lostRaceMs = 1500

/**
 * The cost penalty for chasing a player, the bonus if that player wears the crown, and the penalty if a rival is
 * closer.
 */
const chaseMs = 1200
const crownMs = 3200
const otherChasesMs = 4000

/** It chases nobody while more than this much of its dash cooldown remains. */
const breathlessMs = 600

/** On average, one in this many choices is the second-best target. */
const choicesPerMistake = 12

/** It resends an input that the view has not shown after this long, since the input was lost or its seat was away. */
const askAgainMs = 500

/** In pixels. All are less than a square's side, so the bot never stops next to an item without touching it. */
const stopWithinMin = 3
const stopWithinMax = 12
const startBeyond = 16

/** It dashes at a player within this many pixels, edge to edge. */
const dashWithin = 40

const still: GatherInput = { dx: 0, dy: 0 }

const start: GatherBotMemory = {
  aim: null,
  reactTicks: null,
  stopWithin: stopWithinMin,
  asked: still,
  unheardTicks: 0
}

const ticks = (ms: number): number => Math.round((ms / 1000) * gatherRules.tickRate)
const stride = gatherRules.speed / gatherRules.tickRate

/** The edge-to-edge distance along the axis on which the squares are farther apart. */
const gap = (a: GatherPlace, b: GatherPlace): number =>
  Math.max(0, Math.abs(a.x - b.x) - gatherRules.square, Math.abs(a.y - b.y) - gatherRules.square)

/** The ticks needed to touch a position, running diagonally first and then straight. */
const travelTicks = (from: GatherPlace, to: GatherPlace): number => {
  const across = Math.max(0, Math.abs(to.x - from.x) - gatherRules.square)
  const down = Math.max(0, Math.abs(to.y - from.y) - gatherRules.square)
  const short = Math.min(across, down)
  return (Math.max(across, down) - short + short * Math.SQRT2) / stride
}

interface Scene {
  readonly view: GatherView
  readonly me: GatherPlayer
  /** The other active players. */
  readonly rivals: ReadonlyArray<readonly [seat: string, player: GatherPlayer]>
  readonly isCrowned: boolean
}

const rivalTicks = ({ rivals }: Scene, place: GatherPlace): number =>
  rivals.reduce((least, [, rival]) => Math.min(least, travelTicks(rival, place)), Infinity)

interface Candidate {
  readonly aim: Aim
  /** The cost of this target, in ticks. Lower is better. */
  readonly cost: number
}

/** Positions to flee to with the crown. The bot prefers those far from its rivals. */
const refuges: ReadonlyArray<GatherPlace> = [0.1, 0.5, 0.9].flatMap((across) =>
  [0.1, 0.5, 0.9].map((down) => ({ x: Math.round(xMax * across), y: Math.round(yMax * down) }))
)

const escapes = (scene: Scene): ReadonlyArray<Candidate> =>
  refuges.map((aim) => ({ aim, cost: travelTicks(scene.me, aim) / 2 - rivalTicks(scene, aim) }))

const gains = (scene: Scene): ReadonlyArray<Candidate> => {
  const { me, rivals, view } = scene
  const found = view.gatherables.map((aim): Candidate => {
    const ownTicks = travelTicks(me, aim)
    const theirs = rivalTicks(scene, aim)
    return { aim, cost: ownTicks < theirs ? ownTicks : ownTicks + ticks(lostRaceMs) + (ownTicks - theirs) }
  })
  const prey = (me.rest ?? 0) > ticks(breathlessMs) ? [] : rivals.filter(([seat]) => view.scoreboard[seat]!.held > 0)
  return [
    ...found,
    ...prey.map(([seat, place]): Candidate => {
      const ownTicks = travelTicks(me, place)
      const isOthers = rivals.some(([other, rival]) => other !== seat && travelTicks(rival, place) < ownTicks)
      const bonus = view.crown === Number(seat) ? ticks(crownMs) : 0
      const cost = ownTicks + ticks(chaseMs) - bonus + (isOthers ? ticks(otherChasesMs) : 0)
      return { aim: { x: place.x, y: place.y, prey: seat }, cost }
    })
  ]
}

/** The possible targets, best first. The current target gets a bonus, so that only a much better one replaces it. */
const rankedAims = (scene: Scene, aim: Aim | null): ReadonlyArray<Aim> =>
  (scene.isCrowned ? escapes(scene) : gains(scene))
    .map((candidate) =>
      sameAim(candidate.aim, aim) ? { ...candidate, cost: candidate.cost - ticks(changeOfMindMs) } : candidate
    )
    .sort((a, b) => a.cost - b.cost)
    .map((candidate) => candidate.aim)

/** Switches to a better target once the reaction time has passed. */
const decide = (scene: Scene, memory: GatherBotMemory, random: () => number): GatherBotMemory => {
  const [best = null, second = null] = scene.view.phase.name === "celebrating" ? [] : rankedAims(scene, memory.aim)
  if (sameAim(best, memory.aim)) return memory.reactTicks === null ? memory : { ...memory, reactTicks: null }
  if (memory.reactTicks === null) {
    const reactTicks = ticks(reactMsMin) + Math.floor(random() * (ticks(reactMsMax) - ticks(reactMsMin) + 1))
    return { ...memory, reactTicks }
  }
  if (memory.reactTicks > 1) return { ...memory, reactTicks: memory.reactTicks - 1 }
  const aim = random() * choicesPerMistake < 1 ? second : best
  const stopWithin = stopWithinMin + random() * (stopWithinMax - stopWithinMin)
  return { ...memory, aim, reactTicks: null, stopWithin }
}

const sameAim = (a: Aim | null, b: Aim | null): boolean =>
  a === b || (a !== null && b !== null && a.prey === b.prey && (a.prey !== undefined || (a.x === b.x && a.y === b.y)))

const sameInput = (a: GatherInput, b: GatherInput): boolean => a.dx === b.dx && a.dy === b.dy && a.dash === b.dash

/** Whether the player it is chasing is within dash range. */
const wantsDash = ({ isCrowned, me, view }: Scene, { aim }: GatherBotMemory): boolean => {
  const prey = aim?.prey === undefined ? undefined : view.players[aim.prey]
  return prey !== undefined && !isCrowned && me.rest === undefined && gap(me, prey) < dashWithin
}

const steer = (scene: Scene, memory: GatherBotMemory): GatherInput => {
  const { aim, asked, stopWithin } = memory
  if (aim === null) return still
  const { me, view } = scene
  const at = aim.prey === undefined ? aim : view.players[aim.prey] ?? aim
  const dx = alongAxis(at.x - me.x, asked.dx, stopWithin)
  const dy = alongAxis(at.y - me.y, asked.dy, stopWithin)
  if (!wantsDash(scene, memory)) return { dx, dy }
  // A dash needs a direction. Directly on top of the target, any will do.
  return dx === 0 && dy === 0 ? { dx: 1, dy, dash: true } : { dx, dy, dash: true }
}

/**
 * The direction to run along one axis, with hysteresis: the bot starts beyond `startBeyond` and stops within the
 * smaller `stopWithin`. A view up to 8 ticks old makes it overshoot slightly but not oscillate.
 */
const alongAxis = (offset: number, asked: -1 | 0 | 1, stopWithin: number): -1 | 0 | 1 => {
  const towards = offset < 0 ? -1 : 1
  const distance = Math.abs(offset)
  if (distance <= stopWithin) return 0
  return asked === towards || distance > startBeyond ? towards : 0
}

export const gatherBot: Bot<GatherInput, GatherView, GatherBotMemory> = {
  start,
  think: (view, seat, memory, random) => {
    const me = view.players[seat]
    if (me === undefined || me.away) return { input: null, memory: start }
    const rivals = Object.entries(view.players).filter(([other, player]) =>
      other !== String(seat) && !player.away && takesPart(view, other)
    )
    const scene: Scene = { view, me, rivals, isCrowned: view.crown === seat }
    const decided = decide(scene, memory, random)
    const wanted = steer(scene, decided)
    const isHeard = wanted.dx === me.dx && wanted.dy === me.dy && wanted.dash === undefined
    const unheardTicks = isHeard ? 0 : decided.unheardTicks + 1
    if (!sameInput(wanted, decided.asked) || unheardTicks >= ticks(askAgainMs)) {
      return { input: wanted, memory: { ...decided, asked: wanted, unheardTicks: 0 } }
    }
    return { input: null, memory: unheardTicks === decided.unheardTicks ? decided : { ...decided, unheardTicks } }
  }
}
