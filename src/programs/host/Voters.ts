/** `hostless voters`: lists and changes the durable servers that keep a cluster's Raft log. */
import { Args, Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import type { VoterChange, VotersStatus } from "../../protocol/Voters.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as NodePage from "../node/NodePage.ts"
import * as OperatorToken from "../node/OperatorToken.ts"

const target = { url: NodePage.urlOption, ...OperatorToken.options }
const noWait = Options.boolean("no-wait").pipe(
  Options.withDescription("returns without waiting for the change to finish")
)
const named = (name: string, what: string) =>
  Args.text({ name }).pipe(Args.withDescription(`${what}: its name, its id or its IP address`))

const votersAt = (page: string | undefined) =>
  Effect.flatMap(
    NodePage.status(page),
    ({ name, sharding, voters, waitsFor }) =>
      voters !== undefined ? Effect.succeed(voters) : new NodePage.NodePageError({
        detail: sharding === undefined && waitsFor !== null
          ? `${name} knows no voters. It is waiting for ${waitsFor}.`
          : `${name} knows no voters. Only servers with --data-dir and a majority have them.`
      })
  )

const textOf = ({ cluster, conflict, isChanging, members, survives }: VotersStatus): string => {
  const rows = [
    ["name", "address", "id", "role", "state"],
    ...members.map(({ address, id, isLeader, isLeaving, isUp, name, role }) => [
      name,
      address ?? "unknown",
      id.slice(0, 8),
      isLeader ? "leader" : role,
      (isUp ? "up" : "down") + (!isLeaving ? "" : role === "learner" ? ", removed" : ", leaving")
    ])
  ]
  const pad = (cell: string, column: number) => cell.padEnd(Math.max(...rows.map((row) => row[column]!.length)))
  const outlook = survives < 0
    ? "has no majority"
    : `survives ${survives} more ${survives === 1 ? "failure" : "failures"}`
  return [
    ...rows.map((row) => row.map(pad).join("  ").trimEnd()),
    `Cluster ${cluster.slice(0, 8)} ${outlook}.${isChanging ? " A change is in progress." : ""}`,
    ...conflict === undefined ? [] : [conflict]
  ].join("\n")
}

const list = Command.make(
  "list",
  { ...target, json: Options.boolean("json").pipe(Options.withDescription("prints JSON")) },
  ({ json, operatorToken, url }) =>
    votersAt(Option.getOrUndefined(url)).pipe(
      Effect.flatMap((voters) => Console.log(json ? JSON.stringify(voters) : textOf(voters))),
      OperatorToken.using({ operatorToken }),
      Effect.catchAll(ExitCode.complain)
    )
).pipe(Command.withDescription("Lists the voters, the leader and who is down."))

const change = (
  given: Command.Command.ParseConfig<typeof target> & { readonly noWait: boolean },
  wanted: VoterChange
) =>
  Effect.gen(function*() {
    const page = Option.getOrUndefined(given.url)
    const { _tag, ...names } = wanted
    yield* votersAt(page)
    yield* NodePage.decide(page, `api/voters/${_tag}?${new URLSearchParams(names)}`)
    if (given.noWait) return
    for (let previous = "";;) {
      const voters = yield* Effect.delay(votersAt(page), 250)
      if (!voters.isChanging) return yield* Console.log(textOf(voters))
      const learners = voters.members.filter(({ isLeaving, role }) => role === "learner" && !isLeaving)
      const progress = voters.leader === null
        ? "Waiting for a leader."
        : learners.map(({ isUp, name }) => `Waiting for ${name} to ${isUp ? "catch up" : "return"}.`).join(" ")
      if (progress !== previous && progress !== "") {
        previous = progress
        yield* Console.error(progress)
      }
    }
  }).pipe(OperatorToken.using(given), Effect.catchAll(ExitCode.complain))

const add = Command.make(
  "add",
  { ...target, noWait, runner: named("server", "a running server") },
  (given) => change(given, { _tag: "add", runner: given.runner })
).pipe(Command.withDescription("Makes a server a voter, once it has caught up."))

const remove = Command.make(
  "remove",
  { ...target, noWait, voter: named("voter", "a voter, running or not") },
  (given) => change(given, { _tag: "remove", voter: given.voter })
).pipe(Command.withDescription("Takes a voter's vote away. If it is running, it keeps serving players."))

const replace = Command.make(
  "replace",
  {
    ...target,
    noWait,
    voter: named("voter", "a voter, running or not"),
    by: named("server", "a running server")
  },
  (given) => change(given, { _tag: "replace", voter: given.voter, by: given.by })
).pipe(Command.withDescription("Gives a voter's place to another server, once that has caught up."))

const found = Command.make("found", target, (given) =>
  Effect.gen(function*() {
    const page = Option.getOrUndefined(given.url)
    yield* NodePage.decide(page, "api/voters/found")
    // The server answers before it has elected itself.
    const voters = yield* Effect.repeat(Effect.delay(NodePage.status(page), 250), {
      until: (status) => status.voters !== undefined && status.voters.leader !== null
    })
    yield* Console.log(textOf(voters.voters!))
  }).pipe(OperatorToken.using(given), Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Has an empty server found a new cluster without waiting for its peers.")
  )

export const command = Command.make("voters").pipe(
  Command.withDescription(
    "Lists, adds, removes and replaces the voters of servers with a majority."
  ),
  Command.withSubcommands([list, add, remove, replace, found])
)
