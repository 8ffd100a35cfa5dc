/** The rules of a dev node, which change when its dev server says so. */
import { Schema } from "effect"
import { readFileSync, realpathSync } from "node:fs"
import { pathToFileURL } from "node:url"
import type { AnyGame } from "../../games/Game.ts"
import * as RuleWarnings from "../../games/RuleWarnings.ts"
import type { Problem } from "../../protocol/DevChannel.ts"
import * as OwnGame from "../OwnGame.ts"
import * as MutationWatch from "../rules/MutationWatch.ts"
import * as Reloading from "../rules/Reloading.ts"
import { report } from "./Channel.ts"
import { definitionOf, problemOf } from "./Problems.ts"
import type { RuleLogs } from "./RuleLogs.ts"

/** The rules after one save. */
export interface Edition {
  readonly game: AnyGame
  readonly problemIn: (rule: string, thrown: unknown) => Problem
}

const framesMax = 30

export class DevRules {
  private imports = 0
  private isLoading = false

  /** Takes over the output of the process, which covers every method of `console`. */
  constructor(private readonly file: string, private readonly logs: RuleLogs) {
    process.setSourceMapsEnabled(true)
    // The developer's line may be below many frames of a library.
    Error.stackTraceLimit = framesMax
    for (const stream of [process.stdout, process.stderr]) {
      const write = stream.write.bind(stream)
      stream.write = (chunk: unknown, ...rest: Array<unknown>): boolean => {
        const isTaken = typeof chunk === "string" && this.take(chunk.replace(/\n$/, ""), stream === process.stderr)
        if (!isTaken) return Reflect.apply(write, null, [chunk, ...rest])
        for (const done of rest) if (typeof done === "function") done(null)
        return true
      }
    }
  }

  async load(): Promise<Edition> {
    const again = this.imports++
    const url = pathToFileURL(realpathSync(this.file)).href + (again === 0 ? "" : `?again=${again}`)
    const module = { url, text: readFileSync(this.file, "utf8") }
    this.isLoading = true
    const { game } = await OwnGame.read(this.file, again).finally(() => this.isLoading = false)
    const warn = (text: string): void => report({ _tag: "shared", text, isError: true })
    return {
      game: this.logs.watching(game, (own) => MutationWatch.watching(RuleWarnings.warning(own, warn))),
      problemIn: (rule, thrown) => {
        const { frames, message } = problemOf(thrown)
        const definition = definitionOf(rule === "bot" ? game.bot?.think : Reflect.get(game, rule), module)
        return { message, frames, ...definition !== null && { definition } }
      }
    }
  }

  private take(text: string, isError: boolean): boolean {
    if (this.logs.take(text, isError)) return true
    if (this.isLoading) report({ _tag: "shared", text, isError })
    return this.isLoading
  }
}

/**
 * The game for the node. Its `State` follows the saves too, so that nodes link and accept each other's snapshots whenever
 * they were started. A game with `prediction` needs the real schema, from which its codec is made.
 */
export const following = (first: AnyGame, now: () => AnyGame): AnyGame => ({
  ...Reloading.following(first, now, Error),
  ...!first.prediction && { State: Schema.Unknown.pipe(Schema.filter((state) => Schema.is(now().State)(state))) }
})

export const needingRestart = (first: AnyGame, next: AnyGame): ReadonlyArray<string> =>
  Reloading.needingRestart(first, next, first.prediction ? ["State"] : [])
