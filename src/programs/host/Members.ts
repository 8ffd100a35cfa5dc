/** `hostless members`: lists the nodes of a private cluster, locks it and removes nodes. */
import { Args, Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import type { MemberList } from "../../protocol/Members.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import { plain } from "../cli/Ink.ts"
import * as Table from "../cli/Table.ts"
import * as NodePage from "../node/NodePage.ts"
import * as OperatorToken from "../node/OperatorToken.ts"
import * as RunningNodes from "../node/RunningNodes.ts"

const target = { url: NodePage.urlOption, ...OperatorToken.options }
type Target = Command.Command.ParseConfig<typeof target>

const columns: ReadonlyArray<Table.Column<MemberList["members"][number]>> = [
  { title: "Node", cell: ({ isSelf, name }) => isSelf ? `${name} (this node)` : name },
  { title: "Id", cell: ({ peerId }) => peerId.slice(0, 8) },
  { title: "State", cell: ({ isOnline }) => isOnline ? "online" : "offline" },
  { title: "Role", cell: ({ isModerator }) => isModerator ? "moderator" : "member" }
]

const textOf = ({ isLocked, members, removed }: MemberList): string =>
  [
    isLocked
      ? "The cluster is locked. Only these nodes can join:"
      : "The cluster is unlocked. Any node with the invitation can join.",
    ...Table.format(columns, members, plain),
    ...removed.length === 0 ? [] : [`Removed: ${removed.map(({ name }) => name).join(", ")}`]
  ].join("\n")

/** The given node, or else the first of this user's local nodes that moderates. */
const pageOf = Effect.fnUntraced(function*(given: Option.Option<string>) {
  if (Option.isSome(given)) return given.value
  for (const page of yield* RunningNodes.all) {
    const list = yield* Effect.option(NodePage.members(page))
    if (Option.exists(list, ({ members }) => members.some((one) => one.isSelf && one.isModerator))) return page
  }
  return undefined
})

const list = Command.make(
  "list",
  { ...target, json: Options.boolean("json").pipe(Options.withDescription("prints JSON")) },
  ({ json, operatorToken, url }) =>
    Effect.flatMap(pageOf(url), NodePage.members).pipe(
      Effect.flatMap((members) => Console.log(json ? JSON.stringify(members) : textOf(members))),
      OperatorToken.using({ operatorToken }),
      Effect.catchAll(ExitCode.complain)
    )
).pipe(Command.withDescription("Lists the members, the moderator and the removed nodes."))

const decide = (given: Target, action: string) =>
  Effect.gen(function*() {
    const page = yield* pageOf(given.url)
    yield* NodePage.decide(page, `api/members/${action}`)
    yield* Console.log(textOf(yield* NodePage.members(page)))
  }).pipe(OperatorToken.using(given), Effect.catchAll(ExitCode.complain))

const lock = Command.make("lock", target, (given) => decide(given, "lock")).pipe(
  Command.withDescription("Admits only the current members from now on.")
)

const unlock = Command.make("unlock", target, (given) => decide(given, "unlock")).pipe(
  Command.withDescription("Admits any node with the invitation again. A removed node can then return with a new key.")
)

const remove = Command.make(
  "remove",
  {
    ...target,
    member: Args.text({ name: "member" }).pipe(Args.withDescription("the node's name, or the start of its id"))
  },
  ({ member, ...given }) => decide(given, `remove?${new URLSearchParams({ member })}`)
).pipe(Command.withDescription("Removes a node and locks the cluster, because the node still has the invitation."))

export const command = Command.make("members").pipe(
  Command.withDescription("Lists the nodes of a private cluster, locks or unlocks it, and removes nodes."),
  Command.withSubcommands([list, lock, unlock, remove])
)
