/** Random stories of guests, devices, sign-ins, links, matches, purchases, erasures and crashes, checked against a model. */
import { expect, it } from "vitest"
import { createGuestLinkIn, readGuestLinkIn } from "../../../src/browser/client/guestLinks.ts"
import { Thread } from "../../layers/tab/evenings/World.ts"
import { chanceOf, testSeed } from "../../setup/chance.ts"
import { soaked } from "../../setup/soak.ts"
import { type Cast, cast, Letters } from "./person.ts"

/** What one person has. `rooms` are those of matches that are still running. */
interface Person {
  wins: number
  readonly bag: Array<string>
  readonly rooms: Array<string>
  readonly replays: Array<string>
}

const devices = ["Phone", "Laptop", "Tablet"]
const accounts = ["ada", "bo"]

const nobody = (): Person => ({ wins: 0, bag: [], rooms: [], replays: [] })

class Story {
  private readonly guests = new Map(devices.map((device) => [device, nobody()]))
  private readonly owners = new Map(accounts.map((account) => [account, nobody()]))
  private readonly tokens = new Map<string, string>()
  /** Purchases under the id that their buyer had at the time. */
  private readonly purchases: Array<{ readonly id: string; readonly item: string }> = []
  private count = 0

  constructor(private readonly all: Cast, private readonly chance: () => number) {}

  async step(): Promise<void> {
    const { begin, buy, buyAgain, crash, erase, link, signIn, signOut, win } = this
    const step = this.pick([
      begin,
      begin,
      begin,
      win,
      win,
      win,
      buy,
      buy,
      buyAgain,
      signIn,
      signIn,
      signOut,
      signOut,
      link,
      erase,
      crash
    ])
    const device = this.pick(devices)
    this.all.stage.world.log(`story: ${device} ${step.name}`)
    await step.call(this, device)
  }

  async check(): Promise<void> {
    const { saved, stage } = this.all
    await stage.world.sleep(3_000)
    const views = [
      ...devices.filter((device) => !this.tokens.has(device)).map((device) =>
        [device, null, this.guests.get(device)!] as const
      ),
      ...accounts.map((account) => [`${account}'s TV`, account, this.owners.get(account)!] as const)
    ]
    for (const [device, token, person] of views) {
      const { bag, wins } = await saved(device, token)
      const rooms = await stage.rooms(device, token)
      const running = rooms.filter((room) => views.some((one) => one[2].rooms.includes(room)))
      expect(
        { wins, bag: bag.toSorted(), rooms: running, replays: (await stage.replays(device, token)).length },
        device
      ).toEqual({
        wins: person.wins,
        bag: person.bag.toSorted(),
        rooms: person.rooms.toSorted(),
        replays: person.replays.length
      })
    }
  }

  private pick<A>(all: ReadonlyArray<A>): A {
    return all[Math.floor(this.chance() * all.length)]!
  }

  private personOn(device: string): Person {
    return this.owners.get(this.tokens.get(device) ?? "") ?? this.guests.get(device)!
  }

  private enter(device: string, room: string) {
    return this.all.enter(device, room, { token: this.tokens.get(device) ?? null })
  }

  /** The devices of `from` then have a new guest each, or else `into`. */
  private merge(from: Person, into: Person, isSignIn: boolean): void {
    if (from === into) return
    into.wins += from.wins
    for (const list of ["bag", "rooms", "replays"] as const) into[list].push(...from[list])
    for (const [device, guest] of this.guests) if (guest === from) this.guests.set(device, isSignIn ? nobody() : into)
  }

  private async begin(device: string): Promise<void> {
    const room = `room-${++this.count}`
    const page = await this.enter(device, room)
    await page.moves.play()
    page.close()
    this.personOn(device).rooms.push(room)
  }

  private async win(device: string): Promise<void> {
    const person = this.personOn(device)
    if (person.rooms.length === 0) await this.begin(device)
    const room = person.rooms.shift()!
    const page = await this.enter(device, room)
    expect([page.seat, page.players.length], room).toEqual([1, 1])
    await page.moves.win()
    page.close()
    person.wins++
    person.replays.push(room)
  }

  /** The backend finds the buyer's id in a room, as an effect would have it. */
  private async buy(device: string): Promise<void> {
    await this.begin(device)
    const person = this.personOn(device)
    const { players } = await this.all.stage.running.backend().read(person.rooms.at(-1)!)
    this.purchases.push({ id: players[0]!.account!, item: `item-${this.count}` })
    person.bag.push(`item-${this.count}`)
    await this.deliver(this.purchases.at(-1)!)
  }

  private async buyAgain(): Promise<void> {
    const kept = new Set([...this.guests.values(), ...this.owners.values()].flatMap(({ bag }) => bag))
    for (const purchase of this.purchases.filter(({ item }) => kept.has(item))) await this.deliver(purchase)
  }

  private async deliver({ id, item }: Story["purchases"][number]): Promise<void> {
    await (await this.all.players()).update(id, (saved) => saved.bag.push(item), { key: item })
  }

  private async signIn(device: string): Promise<void> {
    const account = this.pick(accounts)
    this.tokens.set(device, account)
    await Promise.all([1, 2].map(() => this.all.saved(device, account)))
    this.merge(this.guests.get(device)!, this.owners.get(account)!, true)
  }

  private async signOut(device: string): Promise<void> {
    this.tokens.delete(device)
  }

  private async link(device: string): Promise<void> {
    const other = this.pick(devices)
    if (this.tokens.has(device) || this.tokens.has(other)) return
    const { stage } = this.all
    const { clock } = new Thread(stage.world)
    const link = await createGuestLinkIn({ ...stage.reader(device), link: "https://example.test/" }, clock)
    await (await readGuestLinkIn({ ...stage.reader(other), link }, clock))!.confirm()
    this.merge(this.guests.get(other)!, this.guests.get(device)!, false)
  }

  private async erase(): Promise<void> {
    const account = this.pick(accounts)
    await this.all.stage.world.sleep(3_000)
    await this.all.stage.running.backend().erase(account, { force: true })
    this.owners.set(account, nobody())
  }

  private async crash(): Promise<void> {
    const { running } = this.all.stage
    const node = this.pick(running.nodes)
    running.kill(node)
    await running.start(node)
    await running.settle()
  }
}

it.for(Array.from({ length: soaked(3, 60) }, (_, at) => at))(
  "nothing is lost, doubled or given to another person: story %i",
  (at) =>
    cast(Letters, async (all) => {
      const story = new Story(all, chanceOf(`one person ${at}`))
      for (let step = 1; step <= 40; step++) {
        await story.step()
        if (step % 10 === 0) await story.check()
      }
    }, { seed: testSeed + at, ...at % 2 === 0 && { nodes: ["server"] } })
)
