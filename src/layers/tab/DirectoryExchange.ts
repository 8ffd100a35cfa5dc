/** Keeps the `Directory` current: it exchanges cards over the tab's links, and those of bidders through the meeting. */
import { Effect, Layer, Struct } from "effect"
import { Alarm } from "../../browser/webrtc/Clock.ts"
import { slackWithin } from "../../core/network/routes/Patience.ts"
import { bidEveryMs, CardTable } from "../../core/tab/roles/CardTable.ts"
import { CardNews } from "../../protocol/Card.ts"
import { Meeting } from "../../services/network/Meeting.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { inline } from "../network/queues/Subscribers.ts"
import * as DriverClock from "../network/webrtc/DriverClock.ts"
import { Directory } from "./Directory.ts"
import { type TabLinkChange, TabLinks } from "./TabLinks.ts"

/** How long news of one light client may wait on its way to the others. */
const batchMs = 300

export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const [directory, links, meeting, party] = yield* Effect.all([Directory, TabLinks, Meeting, WiderParty])
  const clock = yield* DriverClock.make
  const table = new CardTable(directory.own().id)
  const { crowd } = meeting.presence
  const slackMs = slackWithin((yield* ClusterConfig).suspectAfterMs)
  let bidAtMs = -Infinity

  const publish = (): void => {
    expiry.advance(table.expire(clock.nowMs()))
    directory.setOthers(table.entries(party.admits))
  }
  const send = (isUrgent: boolean): void => {
    for (const peer of links.peers()) {
      const news = table.takeNews(peer, directory.own(), directory.others(), isUrgent)
      if (news !== null) channel.send(peer.peerId, news)
    }
  }
  const bid = (): void => {
    if (!directory.own().bids) return
    meeting.send(null, { _tag: "bid", card: Struct.omit(directory.own(), "party") })
    bidAtMs = clock.nowMs()
    bidding.set(bidAtMs + bidEveryMs)
  }
  const expiry = new Alarm(clock, publish)
  const bidding = new Alarm(clock, bid)
  const urgent = new Alarm(clock, () => send(true))
  const batch = new Alarm(clock, () => send(false))

  const channel = yield* links.channel("cards", CardNews, (from, news) => {
    table.receive(from, news)
    publish()
  })
  yield* directory.watch(() => {
    crowd.count(directory.others().size + 1, directory.host() !== null, slackMs, clock.nowMs())
    urgent.advance(clock.nowMs())
    if (directory.own().role === "replica") batch.advance(clock.nowMs() + batchMs + crowd.spreadMs / 8)
    if (directory.own().bids) bidding.advance(Math.max(clock.nowMs(), bidAtMs + bidEveryMs))
  })
  yield* links.watch(inline((change: TabLinkChange) => {
    if (change._tag === "down") table.unlinked(change.peerId)
    else if (change._tag === "up" && change.peer.knowsLight) table.linked(change.peer.peerId)
    publish()
  }))
  meeting.listen({
    message: (_from, body) => {
      if (body._tag !== "bid") return
      table.hearBid(body.card, clock.nowMs())
      publish()
    }
  })
  yield* party.onChange(publish)
}))
