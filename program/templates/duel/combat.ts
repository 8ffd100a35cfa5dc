/** What the two fighters do to each other. */
import { attackOf, attacks, onRoof, rules, strike } from "./fighter.ts"
import type { Event, Fighter } from "./schemas.ts"

type Attack = typeof attacks.quick

/** Fighters cannot walk through each other, but they can jump over each other. */
export const separate = (a: Fighter, b: Fighter) => {
  const overlap = rules.bodyWidth - Math.abs(a.x - b.x)
  if (overlap <= 0 || Math.abs(a.y - b.y) >= rules.bodyHeight) return
  const side = Math.sign(b.x - a.x) || a.facing
  const push = side * Math.min(6, Math.ceil(overlap / 2))
  a.x = onRoof(a.x - push)
  b.x = onRoof(b.x + push)
}

/** The attack with which the fighter touches the foe in this tick, if any. */
export const landing = (fighter: Fighter, foe: Fighter): Attack | null => {
  const attack = attackOf(fighter)
  if (attack === null || fighter.hasHit) return null
  const isActive = fighter.age >= attack.startUp && fighter.age < attack.startUp + attack.active
  const ahead = (foe.x - fighter.x) * fighter.facing
  // A fighter who has been knocked into the air is safe until they land.
  const isFalling = foe.pose === "stunned" && foe.y > 0
  const touches = ahead >= 0 && ahead <= attack.reach && Math.abs(foe.y - fighter.y) < rules.bodyHeight
  return isActive && touches && !isFalling ? attack : null
}

/** Applies an attack that has landed, and returns what it did to the foe. */
export const resolve = (attack: Attack, fighter: Fighter, foe: Fighter): Event["type"] => {
  fighter.hasHit = true
  if (foe.pose === "block" && foe.age < rules.parryTicks && foe.guard > 0) {
    strike(fighter, "stunned", rules.parriedTicks)
    fighter.vx = 0
    return "parry"
  }
  foe.vx = attack.push * fighter.facing
  // At the edge the attacker is pushed back instead, so that nobody is trapped there.
  if (onRoof(foe.x + 4 * foe.vx) !== foe.x + 4 * foe.vx) fighter.vx = -foe.vx
  if (foe.pose === "block") {
    foe.guard = Math.max(0, foe.guard - attack.drain)
    foe.stun = Math.floor(attack.stun / 2)
    if (foe.guard > 0) return "block"
    strike(foe, "stunned", rules.brokenTicks)
    return "break"
  }
  foe.health = Math.max(0, foe.health - attack.damage)
  foe.vy = foe.health === 0 ? 13 : attack.lift
  strike(foe, foe.health === 0 ? "down" : "stunned", attack.stun)
  return foe.health === 0 ? "knockout" : attack === attacks.heavy ? "smash" : "hit"
}
