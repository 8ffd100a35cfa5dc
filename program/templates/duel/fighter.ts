/** The game's numbers, and what one fighter does in a tick. Times without a unit are in ticks, 60 a second. */
import type { Event, Fighter, Input } from "./schemas.ts"

export const rules = {
  edge: 380,
  bodyWidth: 56,
  bodyHeight: 100,
  walkSpeed: 4,
  retreatSpeed: 3,
  jumpSpeed: 19,
  health: 100,
  guard: 240,
  /** Raising the guard has a cost, so that tapping the button does not parry everything. */
  raiseCost: 30,
  parryTicks: 5,
  parriedTicks: 32,
  brokenTicks: 55,
  queueTicks: 12,
  introMs: 1200,
  roundMs: 60_000,
  resultMs: 2200
}

/** An attack winds up for `startUp` ticks, can hit for `active` ticks, and then leaves the fighter open for `recovery`. */
export const attacks = {
  quick: {
    startUp: 5,
    active: 3,
    recovery: 9,
    reach: 100,
    damage: 6,
    stun: 21,
    push: 7,
    lift: 0,
    drain: 40,
    freeze: 3
  },
  heavy: {
    startUp: 18,
    active: 4,
    recovery: 24,
    reach: 130,
    damage: 15,
    stun: 26,
    push: 9,
    lift: 10,
    drain: 110,
    freeze: 7
  }
}

export const idle: Input = { move: 0, jump: false, block: false, quick: false, heavy: false }

export const attackOf = ({ pose }: Fighter) => pose === "quick" || pose === "heavy" ? attacks[pose] : null

export const strike = (fighter: Fighter, pose: Fighter["pose"], stun = 0) =>
  Object.assign(fighter, { pose, stun, age: 0, hasHit: false })

/** Takes an input. An attack needs a new press, so holding its button does not repeat it. */
export const press = (fighter: Fighter, input: Input, tick: number) => {
  for (const attack of ["quick", "heavy"] as const) {
    if (input[attack] && !fighter.held[attack]) fighter.queued = { attack, until: tick + rules.queueTicks }
  }
  fighter.held = input
}

const isFinished = (fighter: Fighter, held: Input) => {
  const attack = attackOf(fighter)
  if (attack !== null) return fighter.age >= attack.startUp + attack.active + attack.recovery
  return fighter.stun === 0 && (fighter.pose === "stunned" ? fighter.y === 0 : fighter.pose === "block" && !held.block)
}

/** Starts what the buttons ask for, if the fighter is able to. */
export const act = (fighter: Fighter, held: Input, foeX: number, report: (type: Event["type"]) => void) => {
  fighter.age++
  fighter.stun = Math.max(0, fighter.stun - 1)
  if (isFinished(fighter, held)) strike(fighter, "free")
  if (fighter.pose !== "block") fighter.guard = Math.min(rules.guard, fighter.guard + 1)

  const isReady = fighter.pose === "free" || (fighter.pose === "block" && fighter.stun === 0)
  if (isReady && foeX !== fighter.x) fighter.facing = foeX > fighter.x ? 1 : -1
  // A quick attack that connects can be cancelled into a heavy one.
  const isCombo = fighter.pose === "quick" && fighter.hasHit && fighter.queued?.attack === "heavy"
  if (fighter.queued !== null && (isReady || isCombo)) {
    report(fighter.queued.attack)
    strike(fighter, fighter.queued.attack)
    fighter.queued = null
  }
  if (fighter.pose !== "free" || fighter.y > 0) return
  if (held.block) {
    strike(fighter, "block")
    fighter.guard = Math.max(0, fighter.guard - rules.raiseCost)
    fighter.vx = 0
  } else if (held.jump) {
    report("jump")
    fighter.vy = rules.jumpSpeed
    fighter.vx = held.move * (rules.walkSpeed + 1)
  } else fighter.vx = held.move * (held.move === fighter.facing ? rules.walkSpeed : rules.retreatSpeed)
}

export const onRoof = (x: number) => Math.max(-rules.edge, Math.min(rules.edge, x))

export const move = (fighter: Fighter, report: (type: Event["type"]) => void) => {
  const isLunging = fighter.pose === "heavy" && fighter.y === 0 && fighter.age === attacks.heavy.startUp - 4
  if (isLunging) fighter.vx = 8 * fighter.facing
  fighter.x = onRoof(fighter.x + fighter.vx)
  if (fighter.y === 0 && fighter.vy === 0) {
    if (fighter.pose !== "free") fighter.vx -= Math.sign(fighter.vx)
    return
  }
  fighter.y = Math.max(0, fighter.y + fighter.vy--)
  if (fighter.y > 0) return
  fighter.vy = 0
  report("land")
}
