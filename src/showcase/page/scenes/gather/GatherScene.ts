/** The browser scene for Gather. */
import type Phaser from "phaser"
import {
  defineScene,
  type Direction,
  type Frame,
  type MountedScene,
  type Stage
} from "../../../../browser/scene/Scene.ts"
import { gatherRules } from "../../../games/gather/Field.ts"
import { dashes } from "../../../games/gather/Running.ts"
import type { GatherInput, GatherPhase, GatherPlace, GatherView } from "../../../games/gather/Schemas.ts"
import { playerColors } from "../../theme.ts"
import { words } from "../../words/words.ts"
import { displayFonts } from "../fonts.ts"
import { legible } from "../labels.ts"
import { mountDrawing } from "../mountDrawing.ts"
import { toNumber } from "../painting.ts"
import { lookAt, Part } from "../Part.ts"
import { aspectOf, isPortrait } from "../portrait.ts"
import { gatherDescription } from "./description.ts"
import { Ribbon } from "./Ribbon.ts"
import { Seeds } from "./Seeds.ts"
import { Sparks } from "./Sparks.ts"
import { type Doing, Square } from "./Square.ts"
import { type Look, paintAll, paintBoard } from "./textures.ts"

const transposedDirection = ({ dx, dy }: Direction): Direction => ({ dx: dy, dy: dx })

/** Gather with x and y swapped, for upright phones. The rules treat both axes alike, so it plays the same. */
const transposed = (frame: Frame<GatherView>): Frame<GatherView> => ({
  ...frame,
  points: Object.fromEntries(Object.entries(frame.points).map(([name, [x, y]]) => [name, [y!, x!]])),
  view: {
    ...frame.view,
    gatherables: frame.view.gatherables.map((gem) => ({ ...gem, x: gem.y, y: gem.x })),
    players: Object.fromEntries(
      Object.entries(frame.view.players).map((
        [seat, player]
      ) => [seat, { ...player, ...transposedDirection(player), x: player.y, y: player.x }])
    )
  }
})

const half = gatherRules.square / 2
/** A player within this Manhattan distance of a vanished gem is shown as having collected it. */
const reach = 80

type Celebration = Extract<GatherPhase, { readonly name: "celebrating" }>

const resting: Doing = { dx: 0, dy: 0, held: 0, isCrowned: false, isSpent: false }

/** Fits the field to the canvas and paints its textures. */
const painted = (scene: Phaser.Scene, stage: Stage<GatherInput>): Look => {
  const [width, height] = isPortrait(scene.scale)
    ? [gatherRules.height, gatherRules.width]
    : [gatherRules.width, gatherRules.height]
  const look = { ...lookAt(scene, stage, stage.theme(), scene.scale.width / width), width, height }
  paintAll(look)
  paintBoard(look)
  return look
}

/** The contents of the field, created once Phaser is ready. */
class Field extends Part<Look> {
  private readonly squares = new Map<number, Square>()
  private leaving: Array<Square> = []
  private readonly board = this.picture("board")
  private readonly round = this.words(displayFonts, 1).setAlpha(0.055)
  private readonly seeds = new Seeds(this.look)
  private readonly sparks = new Sparks(this.look)
  private readonly ribbon = new Ribbon(this.look)
  private readonly veil = this.look.scene.add.rectangle(0, 0, 1, 1, 0).setOrigin(0).setDepth(15).setAlpha(
    0
  )
  private before: GatherView | null = null

  constructor(scene: Phaser.Scene, private readonly stage: Stage<GatherInput>) {
    super(painted(scene, stage))
    this.restyle()
  }

  /** Repaints everything after a change of size or theme. */
  override restyle(): void {
    const { scene } = this.look
    const look = painted(scene, this.stage)
    super.restyle(look)
    scene.cameras.main.setOrigin(0, 0).setZoom(look.scale).setScroll(0, 0)
    this.board.setPosition(look.width / 2, look.height / 2).setScale(1 / look.scale)
    this.round.setPosition(look.width / 2, look.height / 2)
    this.veil.setSize(look.width, look.height)
    this.round.setResolution(Math.min(2, look.scale)).setText("").setColor(look.theme.ink)
    this.veil.setFillStyle(toNumber(look.theme.field))
    const parts = [this.seeds, this.sparks, this.ribbon, ...this.squares.values(), ...this.leaving]
    for (const part of parts) part.restyle(look)
  }

  get isTransposed(): boolean {
    return this.look.height > this.look.width
  }

  update(given: Frame<GatherView>): void {
    const frame = this.isTransposed ? transposed(given) : given
    if (this.look.theme !== this.stage.theme() || this.look.calm !== this.stage.reducedMotion()) this.restyle()
    const { nowMs, passedMs, view, waiting } = frame
    this.sparks.nowMs = nowMs
    this.updateSquares(frame)
    this.showChanges(frame)
    this.seeds.update(nowMs, waiting ? 0 : passedMs)
    this.sparks.update()
    this.ribbon.update(nowMs)
    const round = view.round > gatherRules.rounds ? words.gather.final : String(view.round)
    if (this.round.text !== round) this.round.setText(round).setFontSize(round.length > 1 ? this.look.width * 0.3 : 330)
    const veiled = this.veil.alpha + ((waiting ? 0.5 : 0) - this.veil.alpha) * Math.min(1, passedMs / 180)
    this.veil.setAlpha(veiled).setVisible(veiled > 0.01)
    this.before = view
  }

  private updateSquares({ nowMs, passedMs, players, points, seat, view }: Frame<GatherView>): void {
    for (const [key, player] of Object.entries(view.players)) {
      const number = Number(key)
      const known = players.get(number)
      const standing = this.squares.get(number)
      const own = number === seat
      if (standing !== undefined && standing.own !== own) {
        standing.destroy()
        this.squares.delete(number)
      }
      if (known !== undefined && !this.squares.has(number)) {
        this.squares.set(number, new Square(this.look, known, own, nowMs))
        if (this.before !== null && !own) this.stage.sound.play("join")
      }
      const square = this.squares.get(number)
      const doing: Doing = {
        dx: player.dx,
        dy: player.dy,
        held: view.scoreboard[key]?.held ?? 0,
        isCrowned: view.crown === number,
        isSpent: player.rest !== undefined
      }
      square?.update(known, points[key] ?? [player.x, player.y], doing, nowMs, passedMs)
      if (square !== undefined && passedMs > 0 && dashes(player)) {
        const { color, x, y } = square.place
        this.sparks.trail(x, y, color)
      }
    }
    for (const [number, square] of this.squares) {
      if (view.players[number] !== undefined) continue
      this.squares.delete(number)
      this.leaving.push(square)
      square.go(nowMs)
      this.stage.sound.play("leave")
    }
    this.leaving = this.leaving.filter((square) => {
      square.update(undefined, undefined, resting, nowMs, passedMs)
      if (square.isGone) square.destroy()
      return !square.isGone
    })
    this.nameSquares(view.crown, passedMs)
  }

  /**
   * Hides overlapping names. The player's own name has priority, then the crown holder's, then those already visible.
   */
  private nameSquares(crown: number | null, passedMs: number): void {
    const rank = (seat: number, { isNamed, own }: Square): number =>
      (own ? 4 : 0) + (seat === crown ? 2 : 0) + (isNamed ? 1 : 0)
    const boxes = [...this.squares]
      .sort(([a, one], [b, other]) => rank(b, other) - rank(a, one) || a - b)
      .map(([, square]) => ({ ...square.nameBox, square }))
    const shown = legible(boxes)
    for (const box of boxes) box.square.name(shown.has(box), passedMs)
  }

  /** Plays effects for what changed in this view: gems collected and rounds won. */
  private showChanges(frame: Frame<GatherView>): void {
    const { nowMs, view } = frame
    const { before } = this
    const gone = this.seeds.show(view.gatherables, nowMs)
    if (before === null || before === view) {
      if (before === null && view.phase.name === "celebrating") this.celebrate(frame, view.phase, false)
      return
    }
    if (view.scoreboard !== before.scoreboard) this.showScores(frame, before, gone)
    if (view.crown !== before.crown) this.showCrown(frame, before.crown)
    if (view.phase.name === "celebrating" && before.phase.name === "playing") this.celebrate(frame, view.phase, true)
    if (view.phase.name === "playing" && before.phase.name === "celebrating") this.ribbon.end(nowMs)
  }

  /** Plays effects for gems that were collected or stolen. */
  private showScores(
    { nowMs, seat, view }: Frame<GatherView>,
    before: GatherView,
    gone: ReadonlyArray<GatherPlace>
  ): void {
    const places = [...gone]
    for (const [key, { held, score }] of Object.entries(view.scoreboard)) {
      const square = this.squares.get(Number(key))
      const was = before.scoreboard[key]
      if (square === undefined || was === undefined) continue
      const own = Number(key) === seat
      const { color, x, y } = square.place
      if (held < was.held && view.round === before.round) this.showRobbed(square, own)
      if (score <= was.score) continue
      if (own) this.sparks.word(`+${score - was.score}`, x, y - 22)
      if (own && Math.floor(score / 10) > Math.floor(was.score / 10)) {
        this.stage.announce(words.gather.have(score, gatherRules.pointsToWin))
      }
      const away = (place: GatherPlace): number => Math.abs(place.x + half - x) + Math.abs(place.y + half - y)
      places.sort((a, b) => away(a) - away(b))
      const place = places[0] !== undefined && away(places[0]) < reach ? places.shift() : undefined
      // Points from the crown make no sound.
      if (place === undefined && held <= was.held) continue
      square.pop(nowMs)
      if (place !== undefined) this.sparks.pickUp(place.x + half, place.y + half, color, own)
      this.stage.sound.play(own ? "pickUp" : "otherPickUp")
    }
  }

  private showRobbed(square: Square, own: boolean): void {
    const { color, x, y } = square.place
    this.sparks.bump(x, y, color)
    if (!own) return
    this.sparks.word(words.gather.robbed, x, y - 22)
    this.stage.sound.play("hit")
  }

  /** Announced only to the players involved, because in a crowd the crown changes hands every few seconds. */
  private showCrown({ players, seat, view: { crown } }: Frame<GatherView>, before: number | null): void {
    if (crown === null || (crown !== seat && before !== seat)) return
    this.stage.announce(
      crown === seat ? words.gather.youCrown : words.gather.crown(players.get(crown)?.name ?? words.scenes.somebody)
    )
    this.stage.sound.play(crown === seat ? "point" : "count")
  }

  private celebrate({ nowMs, players, seat, view }: Frame<GatherView>, phase: Celebration, fresh: boolean): void {
    const player = players.get(phase.winner)
    const own = phase.winner === seat
    const isGame = phase.of === "game"
    const title = own ? words.gather.youWin(isGame) : words.gather.wins(player?.name ?? words.scenes.leftPlayer, isGame)
    const rounds = view.scoreboard[phase.winner]?.rounds ?? 0
    const below = isGame ? words.gather.gameWon(rounds) : words.gather.roundWon(rounds, gatherRules.roundsToWin)
    this.ribbon.show(title, below, player?.color ?? this.look.theme.gold, nowMs)
    if (!fresh) return
    this.sparks.confetti(playerColors, isGame ? 200 : 90)
    this.stage.sound.play(isGame ? "victory" : own ? "roundWon" : "roundLost")
    this.stage.announce(`${title}.`)
  }
}

const mount = (stage: Stage<GatherInput>): MountedScene<GatherView> => {
  let field: Field | null = null
  const mounted = mountDrawing<GatherView>(stage, stage.theme().field, (scene) => field = new Field(scene, stage))
  const { direction, onDirection, onPress, set } = stage.input
  const inGame = (onScreen: Direction): Direction =>
    field?.isTransposed ?? isPortrait(stage.parent.getBoundingClientRect()) ? transposedDirection(onScreen) : onScreen
  // Keys may already be held.
  if (direction.dx !== 0 || direction.dy !== 0) set(inGame(direction))
  const endDirections = onDirection((pushed) => set(inGame(pushed)))
  const endPresses = onPress(() => set({ ...inGame(stage.input.direction), dash: true }))
  return {
    ...mounted,
    destroy: () => {
      endPresses()
      endDirections()
      mounted.destroy()
    }
  }
}

export const gatherScene = defineScene<GatherInput, GatherView>({
  ...gatherDescription,
  aspect: () => aspectOf(gatherRules),
  mount
})
