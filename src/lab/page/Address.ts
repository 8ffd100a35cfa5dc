/**
 * The page's URL holds everything needed to reproduce the view: the chapter, the scenario with its seed, and the time.
 */
import { timeMaxMs, withLine } from "../Scenario.ts"
import type { Player } from "./Player.ts"

export interface Chapter {
  readonly name: string
  readonly title: string
  readonly html: string
  readonly scenario: string | null
}

/** Injected by bin/build-lab.js. */
declare const CHAPTERS: ReadonlyArray<Chapter>
export const chapters = CHAPTERS

const welcome = "seed 1\nnodes 5\nelection bully\n3s kill host\n6s start E"

const fields = () => new URLSearchParams(location.hash.slice(1))

export const chapter = (): Chapter | undefined => chapters.find(({ name }) => name === fields().get("chapter"))

export const follow = (player: Player): void => {
  const atMs = Number(fields().get("at") ?? NaN)
  const text = fields().get("scenario") ?? chapter()?.scenario ?? welcome
  if (player.open(text, atMs >= 0 && atMs <= timeMaxMs ? atMs : undefined)) return
  const { notice } = player
  player.open(welcome)
  player.set({ notice: `The scenario in this link is invalid. ${notice}` })
}

export const linkOf = ({ outlook: { nowMs, show, zoom }, text }: Player): string => {
  const scenario = withLine(withLine(text, "show", show.join(" ")), "zoom", `${zoom}`)
  return new URL(
    `#${new URLSearchParams({ ...(chapter() && { chapter: chapter()!.name }), scenario, at: `${nowMs}` })}`,
    location.href
  ).href
}
