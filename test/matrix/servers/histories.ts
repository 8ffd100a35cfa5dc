/** Seeded histories of durable servers. None of them excuses a loss, or a wait while a majority is intact and running. */
import { Effect } from "effect"
import assert from "node:assert/strict"
import { PeerLinks } from "../../../src/services/PeerLinks.ts"
import type { Play } from "../../mutation/Mutant.ts"
import type { View } from "../ledger/game.ts"
import { entriesOf } from "../ledger/History.ts"
import type { Way } from "../modes.ts"
import { audited, type Options, type Stage, type Story } from "../ways.ts"
import { expectVisitors, operatorOf, serverWays } from "./operator.ts"

/** Five empty servers list each other, and start at once while the network is cut in changing places. */
const founding: Story = async (stage) => {
  const [{ ledger, running, world }, { list, status }] = [stage, operatorOf(stage)]
  const [all, chance, clusters] = [[..."ABCDE"], world.chance.stream("faults"), new Set<string>()]
  let members = 0
  const look = async () => {
    const joined = (await Promise.all(all.map(status))).flatMap(({ voters }) => voters?.cluster ?? [])
    for (const cluster of joined) clusters.add(cluster)
    members = joined.length
    if (clusters.size > 1) throw new Error(`two clusters: ${[...clusters]}`)
  }
  list(...all)
  const started = running.start(...all)
  for (let round = 0; round < 8 && members < all.length; round++) {
    running.heal()
    for (let cuts = chance.below(3); cuts > 0; cuts--) running.cut(...all.filter(() => chance.happens(0.5)))
    await started
    const endMs = world.nowMs + chance.between(0, chance.pick([100, 500, 5_000]))
    while (world.nowMs < endMs) await world.sleep(Math.min(250, endMs - world.nowMs + 1)).then(look)
  }
  running.heal()
  await running.settle()
  await running.join("Ada")
  await ledger.play()
  await look()
}

const all = [..."ABC"]
const players = ["Ada", "Bo"]

const faultsOf = (stage: Stage) => {
  const [{ ledger, running, world }, { list, status, until, votes }] = [stage, operatorOf(stage)]
  const chance = world.chance.stream("faults")
  const state = { damaged: null as string | null, isCut: false, visits: 0 }
  const isUp = (node: string) => running.nodes.includes(node)
  const others = (node: string) => all.filter((one) => one !== node)
  const start = (...nodes: ReadonlyArray<string>) => running.start(...nodes.filter((node) => !isUp(node)))
  const cut = (...side: ReadonlyArray<string>) => {
    state.isCut = true
    running.cut(...side)
  }
  const heal = () => {
    state.isCut = false
    running.heal()
  }
  const pause = () => world.sleep(chance.between(0, chance.pick([10, 300, 3_000])))
  /** The next fault strikes right after an acknowledgement, if there is one. */
  const move = () => Promise.race([ledger.move(chance.pick(players)), world.sleep(200)])
  const isRepaired = async () => {
    if (state.damaged !== null && isUp(state.damaged) && await votes(state.damaged)) state.damaged = null
    return state.damaged === null
  }
  const repair = async () => {
    heal()
    await start(...all)
    await until("the replacement votes", isRepaired, 5)
  }
  const wipe = (node: string) => running.wipe(state.damaged = node)

  /** A replacement is started without its peers while nobody is online. It gets a visitor, who may move as it meets them. */
  const stray = async (node: string) => {
    await repair()
    running.close(...players)
    await world.sleep(600)
    wipe(node)
    cut(node)
    list()
    await start(node)
    list(...all)
    const visitor = await running.visit(`Visitor ${++state.visits}`, { through: node, room: "main" })
    heal()
    await until("they link", () => Effect.runSync(running.service(node, PeerLinks).peers).length > 0, 1)
    await world.sleep(chance.between(0, 5))
    const name = `visitor ${state.visits}`
    const isAcknowledged = chance.happens(0.7) &&
      await visitor.moves.play!({ move: name }).then(() => true, () => false)
    await until("a merger or a conflict", async () => {
      const { conflicts, election } = await status(node)
      return conflicts !== undefined || election.voters.length > 1
    })
    await world.sleep(500)
    if (isAcknowledged && !(visitor.view as View).moves.includes(name)) throw new Error(`lost: ${name}`)
    visitor.close()
    if ((await status(node)).conflicts !== undefined) wipe(node)
    await repair()
    for (const player of players) await running.join(player)
  }

  const faults: ReadonlyArray<(node: string) => unknown> = [
    (node) => isUp(node) ? running.stop(node) : start(node),
    (node) => isUp(node) ? running.kill(node) : start(node),
    (node) => isUp(node) ? running.cutPower(node) : start(node),
    (node) => state.isCut ? heal() : cut(node),
    async (node) => wipe(await isRepaired() ? node : state.damaged!),
    (node) => start(...others(node)),
    (node) => repair().then(() => wipe(node)).then(() => start(node)),
    async (node) => {
      for (const one of others(node).filter(isUp)) await running.stop(one).then(move)
      if (await isRepaired()) wipe(node)
      await start(node).then(pause).then(() => start(...all))
    },
    (node) => {
      running.cutPower(...running.nodes)
      return start(...others(node))
    },
    stray
  ]

  const strike = async () => {
    await move()
    await chance.pick(faults)(chance.pick(all))
    await pause()
    const intact = running.nodes.filter((node) => node !== state.damaged)
    if (!state.isCut && intact.length >= 2 && chance.happens(0.5)) await ledger.play()
  }
  return { repair, strike }
}

/** Stops, kills, cuts, power cuts and wipes of three servers. A wiped disk counts as damaged until its replacement votes. */
const damage: Story = async (stage) => {
  const [{ ledger, running }, { repair, strike }] = [stage, faultsOf(stage)]
  expectVisitors(stage)
  operatorOf(stage).list(...all)
  await running.start(...all)
  await running.settle()
  for (const player of players) await running.join(player)
  await ledger.play()
  await ledger.during(async () => {
    for (let count = 0; count < 8; count++) await strike()
    await repair()
  })
  const promised = [
    ...entriesOf(ledger.history, "acknowledged").map(({ move }) => move),
    ...entriesOf(ledger.history, "effect").map(({ effect }) => effect)
  ]
  await ledger.play()
  await ledger.play()
  const lost = [
    ...promised.filter((move) => !ledger.view("Ada").moves.includes(move)),
    ...entriesOf(ledger.history, "vanished").map(({ move }) => move)
  ]
  assert.ok(lost.length === 0, `lost: ${[...new Set(lost)].join(", ")}`)
}

export type Scenario = { readonly kind: "founding" | "damage"; readonly from?: number }

/** Seeds take turns among the modes. Some of the games that tick have a lifetime, so their rooms are also stored as files. */
export const run = (kind: Scenario["kind"], seed: number, trace?: Options["trace"]): Promise<void> => {
  const way: Way = serverWays[seed % serverWays.length]!
  const rules = way !== "committed" && seed % 2 === 0 ? { lifetime: { roomMs: 86_400_000 } } : {}
  return audited(way, { founding, damage }[kind], { nodes: [], players: [], seed, rules, trace, limitMs: 150_000 })
}

export const seeds = (count: number, from = 1): ReadonlyArray<number> =>
  Array.from({ length: count }, (_, at) => from + at)

export const play: Play<Scenario> = ({ from = 1, kind }, variation, trace) =>
  run(kind, from + variation, trace).then(() => null, ({ message }: Error) => message)
