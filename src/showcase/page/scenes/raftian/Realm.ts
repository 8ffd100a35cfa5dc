/** The contents of Raftian's field, with their effects, sounds and screen reader announcements. */
import type Phaser from "phaser"
import type { Frame, Stage } from "../../../../browser/scene/Scene.ts"
import {
  isInGame,
  type RaftianHappening,
  type RaftianInput,
  type RaftianPerson,
  type RaftianView
} from "../../../games/raftian/Schemas.ts"
import { dark, playerColors } from "../../theme.ts"
import { words } from "../../words/words.ts"
import type { Drawing } from "../mountDrawing.ts"
import { lookAt, Part } from "../Part.ts"
import { Aims } from "./Aims.ts"
import { paintBackdrop } from "./backdrop.ts"
import { Blasts } from "./Blasts.ts"
import { City } from "./City.ts"
import { EventPanel } from "./EventPanel.ts"
import { layoutOf, type Look, paintLights, type Place } from "./look.ts"
import { type People, sentence, textOf } from "./sentences.ts"
import { Shots } from "./Shots.ts"
import { type Act, Timeline } from "./Timeline.ts"
import { Victory } from "./Victory.ts"

const above = 128
const flightMs = 240

/** The crown above the leader's city. It flies over when the leader changes. */
class Crown extends Part<Look> {
  private readonly shine = this.light("glow", this.look.theme.gold, 33)
  private readonly image = this.picture("crown", 34)
  private at: Place | null = null

  override restyle(look: Look): void {
    super.restyle(look)
    this.at = null
  }

  update(over: Place | null, nowMs: number, passedMs: number): void {
    for (const part of [this.image, this.shine]) part.setVisible(over !== null)
    if (over === null) return
    const { calm, scale } = this.look
    const share = this.at === null || calm ? 1 : Math.min(1, passedMs / flightMs)
    const from = this.at ?? over
    this.at = { x: from.x + (over.x - from.x) * share, y: from.y + (over.y - from.y) * share }
    const bob = calm ? 0 : Math.sin(nowMs / 380) * 2.5
    this.image.setPosition(this.at.x, this.at.y - above + bob).setScale(1 / scale)
    this.shine.setPosition(this.at.x, this.at.y - above + bob).setScale(1.5 / scale).setAlpha(0.3)
  }
}

interface SceneParts {
  readonly stage: Stage<RaftianInput>
  readonly cities: ReadonlyMap<number, City>
  readonly shots: Shots
  readonly blasts: Blasts
  readonly person: People
}

/** Plays the animation and the sound of a game event. */
const perform = (
  act: Act,
  { nowMs, seat }: Frame<RaftianView>,
  { blasts, cities, person, shots, stage: { announce, sound } }: SceneParts
): void => {
  if (act.kind === "launch") {
    const from = cities.get(act.by)
    const to = cities.get(act.on)
    if (from === undefined || to === undefined) return
    const { atMs: startsAtMs, landsAtMs } = act
    shots.launch({ from: from.heart, to: to.heart, color: from.shown.color, startsAtMs, landsAtMs })
    return sound.play("launch", act.by === seat ? 1.2 : 1)
  }
  const { happening } = act
  const { by, kind } = happening
  const on = "on" in happening ? happening.on : null
  const struck = on === null ? undefined : cities.get(on)
  if (kind === "hit") {
    sound.play("impact", on === seat ? 0.8 : 1)
    // A fatal hit is animated by the `fell` event that follows it.
    if (happening.hp > 0) struck?.hit(happening.hp, nowMs)
    if (struck !== undefined) blasts.hit(struck.heart, person(by).color, happening.damage)
  } else if (kind === "fell") {
    sound.play("fall")
    struck?.fall(nowMs)
    if (struck !== undefined) blasts.fall(struck.heart, struck.shown.color)
  } else if (kind === "won") {
    blasts.confetti([person(by).color, ...playerColors])
    sound.play(by === seat || seat === null ? "victory" : "roundLost")
  } else if (kind === "again") {
    for (const city of cities.values()) city.set(100)
    sound.play("go")
  } else if (kind === "missed" && by === seat) sound.play("otherHit")
  const concernsOwn = by === seat || (on !== null && on === seat)
  if (concernsOwn || kind === "fell" || kind === "won") announce(`${textOf(sentence(happening, person))}.`)
}

export type RaftianFrame = Frame<RaftianView>

/** How many events the panel lists. */
const eventsShownMax = 12
/** Bounds the cache of names, which lets recent events mention players who have left. */
const personsMax = 64
/** Half the width and height of a city's touch target. */
const touchX = 74
const touchY = 62

/** Fits the field to the canvas and paints its textures. */
const painted = (scene: Phaser.Scene, stage: Stage<RaftianInput>): Look => {
  const layout = layoutOf(scene.scale.width, scene.scale.height)
  const look = { ...lookAt(scene, stage, dark, scene.scale.width / layout.width), layout }
  paintLights(look)
  paintBackdrop(look)
  return look
}

export class Realm extends Part<Look> implements Drawing<RaftianView> {
  private readonly land = this.picture("land").setOrigin(0, 0)
  private readonly cities = new Map<number, City>()
  private readonly shots = new Shots(this.look)
  private readonly blasts = new Blasts(this.look)
  private readonly aims = new Aims(this.look)
  private readonly crown = new Crown(this.look)
  private readonly eventPanel = new EventPanel(this.look)
  private readonly victory = new Victory(this.look)
  private readonly parts = [this.shots, this.blasts, this.aims, this.crown, this.eventPanel, this.victory]
  private readonly timeline = new Timeline()
  private readonly persons = new Map<number, RaftianPerson>()
  private told: ReadonlyArray<RaftianHappening> = []
  private frame: RaftianFrame | null = null
  private happened: number | null = null
  private asked: number | null = null
  private hovered: number | null = null

  constructor(scene: Phaser.Scene, private readonly stage: Stage<RaftianInput>) {
    super(painted(scene, stage))
    this.restyle()
  }

  override restyle(): void {
    const { scene } = this.look
    const look = painted(scene, this.stage)
    super.restyle(look)
    scene.cameras.main.setOrigin(0, 0).setZoom(look.scale).setScroll(0, 0)
    this.land.setScale(1 / look.scale)
    for (const part of [...this.parts, ...this.cities.values()]) part.restyle(look)
  }

  update(frame: RaftianFrame): void {
    if (this.look.calm !== this.stage.reducedMotion()) this.restyle()
    this.frame = frame
    const { blasts, cities, person, shots, stage } = this
    const { nowMs, passedMs, seat, view } = frame
    blasts.nowMs = nowMs
    if (this.persons.size > personsMax) this.persons.clear()
    for (const [key, person] of Object.entries(view.people)) this.persons.set(Number(key), person)
    this.updateCities(frame)
    this.hear(frame)
    for (const act of this.timeline.due(nowMs)) {
      if (act.kind === "happening") this.told = [...this.told, act.happening].slice(-eventsShownMax)
      perform(act, frame, { stage, cities, shots, blasts, person })
    }
    if (this.timeline.isIdle) this.settle(view)
    this.aims.hear(view, seat)
    this.updateVictory(frame)
    for (const city of this.cities.values()) city.update(nowMs, passedMs)
    const own = seat === null ? undefined : this.cities.get(seat)
    const hovered = this.mayAttack(this.hovered) ? this.cities.get(this.hovered)?.ground : null
    this.aims.update(nowMs, hovered ?? null, own?.ground ?? null, (of) => this.cities.get(of)?.ground ?? null)
    this.crown.update(this.crowned(frame), nowMs, passedMs)
    this.shots.update(nowMs)
    this.blasts.update()
    this.victory.update(nowMs)
    this.eventPanel.update({
      term: frame.log?.term ?? frame.epoch,
      leader: frame.host,
      committed: frame.log?.index ?? frame.seq,
      happenings: this.told,
      people: this.person
    }, nowMs)
  }

  /** Tracks the pointer, and returns whether it is over something clickable. */
  point(place: Place | null): boolean {
    this.hovered = place === null ? null : this.cityAt(place)
    const nowMs = this.frame?.nowMs ?? 0
    return (place !== null && this.victory.takes(place, nowMs)) || this.mayAttack(this.hovered)
  }

  /** Handles a click or tap. */
  press(place: Place): void {
    if (this.victory.isShown) this.callAgain(place)
    else this.attack(this.cityAt(place))
  }

  /** Attacks the city with this number. */
  choose(number: number): void {
    for (const [seat, { shown }] of this.cities) if (shown.place === number - 1) return this.attack(seat)
  }

  /** Requests the next round. `place` is null for a key press. */
  callAgain(place: Place | null): void {
    const { frame } = this
    if (frame === null || this.asked === frame.view.round || !this.victory.takes(place, frame.nowMs)) return
    this.asked = frame.view.round
    this.stage.input.set({ again: true })
  }

  private attack(on: number | null): void {
    if (this.frame === null || !this.mayAttack(on) || this.aims.has(on)) return
    this.aims.say(on, this.frame.view.happened)
    this.stage.input.set({ attacks: on as never })
    this.stage.sound.play("count", 1.5)
  }

  private mayAttack(on: number | null): on is number {
    const { frame } = this
    if (on === null || frame === null || frame.seat === null || frame.seat === on) return false
    return frame.view.phase.name !== "won" && isInGame(frame.view.cities[frame.seat]) && isInGame(frame.view.cities[on])
  }

  private cityAt({ x, y }: Place): number | null {
    let best: number | null = null
    let bestDistance = 1
    for (const [seat, { ground }] of this.cities) {
      const dx = (x - ground.x) / touchX
      const dy = (y - (ground.y - 18)) / touchY
      const distance = dx * dx + dy * dy
      if (distance < bestDistance) {
        best = seat
        bestDistance = distance
      }
    }
    return best
  }

  private readonly person = (seat: number): RaftianPerson & { readonly own: boolean } => {
    const { color, name } = this.frame?.players.get(seat) ?? this.persons.get(seat) ??
      { name: words.scenes.somebody, color: dark.quiet }
    return { name, color, own: seat === this.frame?.seat }
  }

  private updateCities({ seat, view }: RaftianFrame): void {
    // Remove cities first: a new one may have the same colour and place, and therefore the same texture keys.
    for (const [number, city] of this.cities) {
      if (view.cities[number] !== undefined) continue
      city.destroy()
      this.cities.delete(number)
      this.stage.sound.play("leave")
    }
    for (const [key, city] of Object.entries(view.cities)) {
      const number = Number(key)
      const { color, name, own } = this.person(number)
      const shown = { name, color, own, place: city.place, away: city.away ?? false, waits: city.waits ?? false }
      const standing = this.cities.get(number)
      if (standing !== undefined) standing.describe(shown)
      else {
        this.cities.set(number, new City(this.look, shown, city.hp))
        if (this.happened !== null && number !== seat) this.stage.sound.play("join")
      }
    }
  }

  /** Queues new events. Each is shown once, even if views were skipped. */
  private hear({ nowMs, view }: RaftianFrame): void {
    const fresh = view.happenings.filter(({ number }) => number > (this.happened ?? Infinity))
    const isWhole = this.happened !== null && view.happened - this.happened === fresh.length
    this.happened = view.happened
    if (isWhole) {
      for (const happening of fresh) this.timeline.add(happening, nowMs, this.look.calm)
      return
    }
    // This is the first view, a different room, or too many events were missed: show the state without animation.
    this.timeline.clear()
    this.told = view.happenings
  }

  private settle(view: RaftianView): void {
    for (const [seat, city] of this.cities) {
      const hp = view.cities[seat]?.hp
      if (hp !== undefined && hp !== city.hp) city.set(hp)
    }
  }

  private updateVictory({ nowMs, seat, view }: RaftianFrame): void {
    if (view.phase.name !== "won") return this.victory.isShown ? this.victory.hide() : undefined
    if (!this.timeline.isIdle && !this.victory.isShown) return
    const { winner } = view.phase
    const { color, name, own } = this.person(winner)
    const won = view.cities[winner]?.gamesWon ?? 0
    const mayAsk = seat !== null && view.cities[seat] !== undefined
    this.victory.show({
      title: own ? words.raftian.youStand : words.raftian.stands(name),
      below: words.raftian.lastOf(view.round, won),
      color,
      button: !mayAsk ? null : this.asked === view.round ? words.raftian.asked : words.raftian.again
    }, nowMs)
  }

  /** The position of the leader's city, or of the first one if several players share that node. */
  private crowned({ players }: RaftianFrame): Place | null {
    for (const [seat, city] of this.cities) if (players.get(seat)?.hosts === true) return city.ground
    return null
  }
}
