/**
 * Renders `--help` from the commands' descriptions, one entry per option. The built-in help of @effect/cli takes six
 * lines per option and is as wide as the longest usage line.
 */
import { CliConfig, CommandDescriptor, type HelpDoc, type Span } from "@effect/cli"
import { type Entry, type HelpPage, render } from "./HelpPage.ts"
import type { Ink } from "./Ink.ts"
import { didYouMean } from "./Suggestions.ts"

/** The headings under which `--help` lists the options of the commands that run a node, most useful first. */
const nodeOptionGroups: Readonly<Record<string, string>> = {
  "Playing": "name cluster bots headless share",
  "Your own game": "game server hz scene app allow-origin allow-embed",
  "Private games": "private join join-file",
  "Saved matches": "storage data-dir journal-sync journal-keep new-game without undo-version recover",
  "Network": "ip advertise peer transport http-port discovery-port link-port beat-port control-port client-port",
  "Over the internet (WebRTC)": "relay stun turn turn-user turn-password turn-credentials relay-only",
  "Behind a proxy": "origin trust-proxy proxy-ip proxy-hops proxy-header",
  "Access and limits":
    "operator-token operator-token-file backend-token backend-token-file per-address max-screens max-rooms",
  "Choosing the host": "election quorum no-preempt textbook",
  "Logs and debugging": "quiet log-file bot-log no-trace wire"
}

const nodeCommands = new Set(["play", "serve", "runner", "gateway"])

/** The options under each heading, such as `--name`. Empty for a command whose options form one list. */
const optionGroupsOf = (command: string): ReadonlyArray<readonly [string, ReadonlyArray<string>]> =>
  nodeCommands.has(command)
    ? Object.entries(nodeOptionGroups).map(([title, names]) => [title, names.split(" ").map((name) => `--${name}`)])
    : []

export type Descriptor = CommandDescriptor.Command<unknown>

/** Boilerplate that @effect/cli adds to every option of a type. */
const boilerplate = new Set([
  "A user-defined piece of text.",
  "An integer.",
  "A true or false value.",
  "This setting is optional.",
  "This option can be set from environment variables.",
  "This option may be repeated zero or more times."
])

const choicesPrefix = "One of the following: "

const textOf = (span: Span.Span): string => {
  switch (span._tag) {
    case "Text":
    case "URI":
      return span.value
    case "Sequence":
      return textOf(span.left) + textOf(span.right)
    default:
      return textOf(span.value)
  }
}

type Block = Exclude<HelpDoc.HelpDoc, HelpDoc.Sequence | HelpDoc.Empty>

const blocksOf = (doc: HelpDoc.HelpDoc): ReadonlyArray<Block> =>
  doc._tag === "Empty" ? [] : doc._tag === "Sequence" ? [...blocksOf(doc.left), ...blocksOf(doc.right)] : [doc]

const paragraphsOf = (doc: HelpDoc.HelpDoc): ReadonlyArray<string> =>
  blocksOf(doc).flatMap((block) => block._tag === "Paragraph" || block._tag === "Header" ? [textOf(block.value)] : [])

/** The most columns that an option's name and choices may take. */
const nameColumnsMax = 60

/** Moves an overlong list of choices from the option's name into its description. */
const readable = ({ name, text }: Entry): Entry => {
  const [, option, choices, more] = /^(--\S+) (.+ \| .+?)(\.{3})?$/.exec(name) ?? []
  return option === undefined || choices === undefined || name.length <= nameColumnsMax
    ? { name, text }
    : { name: `${option} NAME${more ?? ""}`, text: `${text}; one of ${choices.split(" | ").join(", ")}` }
}

/** The paragraphs and definitions below each header. */
const sectionsOf = (doc: HelpDoc.HelpDoc) => {
  const sections = new Map<string, { readonly paragraphs: Array<string>; readonly entries: Array<Entry> }>()
  let current = { paragraphs: [] as Array<string>, entries: [] as Array<Entry> }
  for (const block of blocksOf(doc)) {
    if (block._tag === "Header") {
      current = { paragraphs: [], entries: [] }
      sections.set(textOf(block.value), current)
    } else if (block._tag === "Paragraph") current.paragraphs.push(textOf(block.value))
    else if (block._tag === "DescriptionList") {
      for (const [name, text] of block.definitions) {
        const paragraphs = paragraphsOf(text)
        const choices = paragraphs.find((one) => one.startsWith(choicesPrefix))?.slice(choicesPrefix.length).split(", ")
        const texts = paragraphs.filter((one) => !boilerplate.has(one) && !one.startsWith(choicesPrefix))
        current.entries.push({ ...readable({ name: textOf(name), text: texts.join("; ") }), choices: choices ?? [] })
      }
    }
  }
  return sections
}

const config: CliConfig.CliConfig = { ...CliConfig.defaultConfig, showBuiltIns: false }

/**
 * The internal shape of a command. @effect/cli does not expose it, and its `getSubcommands` goes only one level deep.
 * If the shape changes, nested commands disappear from the help.
 */
interface Instruction {
  readonly _tag?: string
  readonly command?: Descriptor
  readonly children?: ReadonlyArray<Descriptor>
}

export const subcommandsOf = (command: Descriptor): ReadonlyArray<readonly [name: string, command: Descriptor]> => {
  const { _tag, children = [], command: inner } = command as Instruction
  if (_tag === "Map" && inner !== undefined) return subcommandsOf(inner)
  return (_tag === "Subcommands" ? children : [])
    .flatMap((child) => Array.from(CommandDescriptor.getNames(child), (name) => [name, child] as const))
    .sort(([a], [b]) => a < b ? -1 : 1)
}

const describe = (command: Descriptor): string =>
  sectionsOf(CommandDescriptor.getHelp(command, config)).get("DESCRIPTION")?.paragraphs.join(" ") ?? ""

/** Whether a command with subcommands also runs without one. */
const runsAlone = (command: Descriptor): boolean =>
  sectionsOf(CommandDescriptor.getHelp(command, config)).has("OPTIONS")

/** Splits the arguments into the command that they name and the rest. */
const find = (root: Descriptor, program: string, args: ReadonlyArray<string>) => {
  const path: Array<string> = []
  let command = root
  for (const arg of args) {
    const next = subcommandsOf(command).find(([name]) => name === arg)
    if (next === undefined) break
    path.push(arg)
    command = next[1]
  }
  return { command, name: [program, ...path].join(" "), rest: args.slice(path.length) }
}

const globalOptions: ReadonlyArray<Entry> = [
  { name: "--help, -h", text: "shows help for the program or for a command" },
  { name: "--version", text: "prints the version" },
  {
    name: "--log-level LEVEL",
    text:
      "how much to log to standard error: debug, info, warning, error or none (default: warning; info for runners and gateways)"
  },
  { name: "--completions SHELL", text: "prints a completion script for sh, bash, fish or zsh" }
]

/** Headings of the help and the commands under each, in order. Commands in no group come last. */
export type Groups = Readonly<Record<string, ReadonlyArray<string>>>

/** Sorts a command's options under their headings. Options in no group come last. */
const underHeadings = (
  command: string,
  options: ReadonlyArray<Entry>
): ReadonlyArray<readonly [string, ReadonlyArray<Entry>]> => {
  const groups = optionGroupsOf(command).map(([title, names]) =>
    [title, names.flatMap((option) => options.filter(({ name }) => name.split(/,? /).includes(option)))] as const
  )
  const others = options.filter((option) => !groups.some(([, entries]) => entries.includes(option)))
  return [...groups, [groups.length === 0 ? "Options" : "Other options", others]]
}

/** The page that the arguments ask for, or null if the command should run. */
export const pageFor = (
  root: Descriptor,
  program: string,
  args: ReadonlyArray<string>,
  groups: Groups
): HelpPage | null => {
  const { command, name, rest } = find(root, program, args)
  const unfinished = rest.length === 0 && subcommandsOf(command).length > 0 && !runsAlone(command)
  const end = rest.indexOf("--")
  const options = end === -1 ? rest : rest.slice(0, end)
  if (!unfinished && !options.includes("--help") && !options.includes("-h")) return null
  const sections = sectionsOf(CommandDescriptor.getHelp(command, config))
  const named = sections.get("OPTIONS")?.entries ?? []
  const positional = sections.get("ARGUMENTS")?.entries ?? []
  const below = new Map(
    subcommandsOf(command).map(([sub, descriptor]): [string, Entry] => [
      sub,
      { name: `${name} ${sub}`, text: describe(descriptor) }
    ])
  )
  const grouped = command === root ? Object.entries(groups) : []
  const others = [...below.keys()].filter((sub) => !grouped.some(([, names]) => names.includes(sub)))
  const usage = [
    name,
    ...(below.size > 0 ? [runsAlone(command) ? "[command]" : "<command>"] : []),
    ...positional.map((entry) => entry.name),
    ...(named.length > 0 ? ["[options]"] : [])
  ].join(" ")
  return {
    usage,
    description: describe(command),
    sections: [
      ...[...grouped, ["Commands", others] as const].map(([title, names]) =>
        [title, names.map((sub) => below.get(sub)!)] as const
      ),
      ["Arguments", positional],
      ...underHeadings(name.slice(program.length + 1), named),
      ["Global options", globalOptions]
    ]
  }
}

/** The help text that the arguments ask for, or null if the command should run. */
export const asked = (
  root: Descriptor,
  program: string,
  args: ReadonlyArray<string>,
  ink: Ink,
  columns: number,
  groups: Groups = {}
): string | null => {
  const page = pageFor(root, program, args, groups)
  return page && render(page, ink, columns)
}

export interface OptionForm {
  /** Stands for the value in the help, such as `FILE`. Empty for a flag. */
  readonly placeholder: string
  readonly choices: ReadonlyArray<string>
}

/** A command's options by name. */
export const optionsOf = (command: Descriptor): ReadonlyMap<string, OptionForm> =>
  new Map(
    [...sectionsOf(CommandDescriptor.getHelp(command, config)).get("OPTIONS")?.entries ?? [], ...globalOptions].flatMap(
      ({ choices = [], name }) => {
        const words = name.split(/,? /)
        const placeholder = words.filter((word) => !word.startsWith("-")).join(" ")
        return words.filter((word) => word.startsWith("-")).map((option) => [option, { placeholder, choices }] as const)
      }
    )
  )

/** Describes an unknown command, an unknown option, or a missing or unknown value. Returns null if there is none. */
export const usageError = (root: Descriptor, program: string, args: ReadonlyArray<string>): string | null => {
  const { command, name, rest } = find(root, program, args)
  const names = subcommandsOf(command).map(([sub]) => sub)
  if (names.length === 0) return optionError(command, rest)
  const [word = "-"] = rest
  if (word.startsWith("-")) {
    if (!runsAlone(command)) return null
    // The subcommand would silently ignore them.
    const late = rest.find((arg) => names.includes(arg))
    return late === undefined ? optionError(command, rest) : `Put the options after "${name} ${late}".`
  }
  return `Unknown command "${name} ${word.slice(0, 60)}".${didYouMean(word, names)} The commands are ${
    names.join(", ")
  }.`
}

const optionError = (command: Descriptor, args: ReadonlyArray<string>): string | null => {
  const options = optionsOf(command)
  for (let at = 0; at < args.length && args[at] !== "--"; at++) {
    const [word = "", own] = args[at]!.split("=", 2)
    if (!/^--[a-z]/.test(word)) continue
    const { choices = [], placeholder: value } = options.get(word) ?? {}
    if (value === undefined) {
      return `Unknown option ${word.slice(0, 60)}.${didYouMean(word, [...options.keys()])}`
    }
    if (value === "") continue
    const given = own ?? args[++at]
    if (given === undefined || (own === undefined && given.startsWith("--"))) {
      return `${word} needs a value: ${word} ${value}`
    }
    if (choices.length > 0 && !choices.includes(given)) {
      return `${word} takes one of ${choices.join(", ")}, not ${JSON.stringify(given.slice(0, 60))}.`
    }
  }
  return null
}

/** Points to the help after a usage error. */
export const hint = (root: Descriptor, program: string, args: ReadonlyArray<string>): string =>
  `Run "${find(root, program, args).name} --help" for usage.`
