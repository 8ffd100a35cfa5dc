/** `hostless doctor`: checks whether this machine can play over the internet, against the servers that the user names. */
import { Args, Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import { checkIce } from "../../browser/webrtc/IceCheck.ts"
import { checkRelays, invalidRelay, redacted } from "../../browser/webrtc/ServerUrls.ts"
import { type Check, type Checkup, judge } from "../../core/diagnosis/Checkup.ts"
import * as OwnAddress from "../../layers/node/OwnAddress.ts"
import { readable } from "../../protocol/Ids.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as Ink from "../cli/Ink.ts"
import * as IceOptions from "../node/IceOptions.ts"
import * as Invitations from "../node/Invitations.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as MeetingCheck from "./doctor/MeetingCheck.ts"
import * as NetworkCheck from "./doctor/NetworkCheck.ts"
import * as Target from "./doctor/Target.ts"

const options = {
  site: Args.text({ name: "site" }).pipe(
    Args.withDescription("a game's link, the address of its page, or a built folder or its hostless.json"),
    Args.optional
  ),
  relay: IceOptions.relay(
    "a meeting server, in place of the site's"
  ),
  ...IceOptions.all,
  join: Invitations.joinOption("the link or invitation of the room to look into"),
  ip: NodeOptions.ip,
  json: Options.boolean("json").pipe(Options.withDescription("prints the checks as JSON"))
}

const titles: Readonly<Record<Check["step"], string>> = {
  settings: "Settings",
  meeting: "Meeting server",
  limits: "Limits",
  frames: "Meeting relay",
  room: "Room",
  credentials: "Credentials",
  stun: "STUN",
  udp: "UDP",
  nat: "NAT",
  turn: "TURN"
}

const format = ({ canPlay, checks, summary }: Checkup, ink: Ink.Ink): string => {
  const inks = { ok: ink.good, warning: ink.odd, failed: ink.bad, skipped: ink.quiet }
  const lineOf = ({ code, detail, outcome, rttMs, step, url }: Check): string =>
    [
      `${inks[outcome](outcome.padEnd(8))} ${ink.bold(titles[step].padEnd(15))}`,
      ...url === null ? [] : [`${readable(url)}:`],
      readable(detail),
      ...rttMs === null ? [] : [`Round trip: ${rttMs < 1 ? "< 1" : Math.round(rttMs)} ms.`],
      ...code === null ? [] : [ink.quiet(`(${code})`)]
    ].join(" ")
  return [...checks.map(lineOf), "", (canPlay ? ink.good : ink.bad)(summary)].join("\n")
}

const unknownKeysShownMax = 8

const doctor = Effect.fnUntraced(function*(given: Command.Command.ParseConfig<typeof options>) {
  const address = yield* OwnAddress.find(Option.getOrUndefined(given.ip))
  const { invitation, origin, servers, unknownKeys } = yield* Target.of(given)
  const { invalid, urls } = checkRelays(servers.relays)
  const [meeting, network] = yield* Effect.all(
    [MeetingCheck.run(urls, invitation), NetworkCheck.run(servers, address, origin)],
    { concurrency: 2 }
  )
  const problems = [
    ...unknownKeys.slice(0, unknownKeysShownMax).map((key) => ({
      url: redacted(key),
      detail: "ignored, because hostless.json has no such setting"
    })),
    ...invalid.map((text) => ({ url: redacted(text) || "(no URL)", detail: `ignored (${invalidRelay})` })),
    ...(typeof network === "string" ? checkIce(servers.iceServers ?? []) : network).problems
  ]
  // The query of a credentials URL often holds a key, and people post this output when they ask for help.
  const checkup = judge({
    ...meeting,
    network,
    problems,
    credentialsUrl: servers.turnCredentials?.split("?")[0] ?? null
  })
  const text = given.json ? JSON.stringify(checkup, null, 2) : format(checkup, Ink.ofOutput())
  // node-datachannel keeps the process alive until its closed connections are garbage-collected.
  process.stdout.write(`${text}\n`, () => process.exit(checkup.canPlay ? 0 : 1))
})

export const command = Command.make("doctor", options, (given) => Effect.catchAll(doctor(given), ExitCode.complain))
  .pipe(Command.withDescription("Checks whether you can play over the internet, and names the step that fails."))
