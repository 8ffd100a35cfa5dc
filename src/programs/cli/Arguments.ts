/**
 * Cleans up a command line before it is parsed, so that every option of every command accepts the same ordinary
 * spellings: any letter case in commands, options and choices, stray spaces or quotes, and `~` in paths.
 */
import { existsSync } from "node:fs"
import { tidy } from "../../core/data/text/Typed.ts"
import { expandHome } from "../../layers/network/identity/UserPath.ts"
import * as Help from "./Help.ts"

export interface Cleaned {
  readonly args: ReadonlyArray<string>
  /** Values that are ambiguous, each with its option and the cause. The command must not run if there are any. */
  readonly errors: ReadonlyArray<string>
  readonly warnings: ReadonlyArray<string>
}

/** `~user`, `$HOME`, `${HOME}` or `%USERPROFILE%` at the start of a path. */
const unexpanded = /^(?:~[^/\\]+|\$\{?\w+\}?|%\w+%)(?=$|[/\\])/

/** An invitation, alone or in a link. */
const invitation = /^h1-[0-9a-z -]{24,}$|#.*h1-[0-9a-z -]{24}/i
/** These parse their value as a secret, and explain a wrong kind themselves. */
const secretOptions: ReadonlySet<string> = new Set(["--join", "--player-key"])

export const clean = (root: Help.Descriptor, typed: ReadonlyArray<string>): Cleaned => {
  const args: Array<string> = []
  const errors: Array<string> = []
  const warnings: Array<string> = []
  let command = root
  let options = Help.optionsOf(root)

  const pathOf = (text: string, label: string): string => {
    const path = existsSync(text) ? text : expandHome(tidy(text))
    const [prefix] = unexpanded.exec(path) ?? []
    if (path === "") errors.push(`${label} is empty. Give it a path.`)
    else if (prefix !== undefined && !existsSync(path)) {
      errors.push(`${label} starts with ${prefix}, which the shell did not expand. Write the full path.`)
    } else if (/^~(?:$|[/\\])/.test(path)) {
      warnings.push(
        `${label}: using ./${path}, because a directory named ~ exists here. Rename it to use your home directory.`
      )
    }
    return path
  }

  const valueOf = (text: string, name: string, { choices, placeholder }: Help.OptionForm): string => {
    const value = tidy(text)
    // As a name or an address, the secret would be announced on the network or sent to a name server.
    if (!secretOptions.has(name) && invitation.test(value)) {
      const advice = options.has("--join") ? "To join a private game, use --join." : "This command does not take one."
      errors.push(`${name} was given an invitation. ${advice}`)
    }
    if (/FILE|DIR/.test(placeholder)) return pathOf(text, name)
    return choices.find((choice) => choice.toLowerCase() === value.toLowerCase()) ?? value
  }

  /** A value that looks like an option or a subcommand must stay attached to its name. */
  const pair = (name: string, value: string): ReadonlyArray<string> =>
    value.startsWith("--") || Help.subcommandsOf(command).some(([one]) => one === value)
      ? [`${name}=${value}`]
      : [name, value]

  for (let at = 0; at < typed.length; at++) {
    const word = typed[at]!.trim()
    if (word === "--") return { args: [...args, ...typed.slice(at)], errors, warnings }
    // A script with Windows line endings passes a lone carriage return.
    if (word === "" && typed[at] !== "") continue
    const [written = "", ...rest] = word.split("=")
    // Word processors turn two hyphens into a dash.
    const name = written.toLowerCase().replace(/^[–—]/, "--")
    const [, subcommand] = Help.subcommandsOf(command).find(([one]) => one === word.toLowerCase()) ?? []
    const option = options.get(name)
    if (subcommand !== undefined) {
      command = subcommand
      options = Help.optionsOf(command)
      args.push(name)
    } else if (option === undefined && options.has("--private") && !word.startsWith("-") && invitation.test(word)) {
      errors.push("An invitation needs --join before it.")
    } else if (option === undefined) args.push(word === "" ? word : pathOf(typed[at]!, JSON.stringify(word)))
    else if (option.placeholder === "") args.push(word.toLowerCase().replace(/^[–—]/, "--"))
    else if (rest.length > 0) args.push(...pair(name, valueOf(rest.join("="), name, option)))
    else if (typed[at + 1]?.startsWith("--") ?? true) args.push(name)
    else args.push(...pair(name, valueOf(typed[++at]!, name, option)))
  }
  return { args, errors, warnings }
}
