import { assert, it } from "vitest"
import { OversizedViews } from "../../../src/core/client/session/OversizedViews.ts"
import type { RoomFeed } from "../../../src/core/client/session/RoomFeed.ts"
import type { ReceivedView } from "../../../src/core/client/session/Views.ts"
import type { AnyRules } from "../../../src/core/room/Rules.ts"

const viewAt = (seq: number, clock: number) =>
  ({ epoch: 1, view: { seq, clock, game: { seq } } }) as unknown as ReceivedView

const afterFailure = (step: boolean): OversizedViews => {
  const failed = viewAt(10, 10)
  const feed = { newest: failed, head: failed } as unknown as RoomFeed
  const views = new OversizedViews(feed, { tickRate: 10, has: { step } } as AnyRules)
  views.begin()
  return views
}

it("an idle room recovers with the move that shrinks its view, however many ticks were skipped before", () => {
  for (const skipped of [1, 2, 3]) assert.isTrue(afterFailure(false).look(viewAt(13, 11 + skipped)))
})

it("a ticking room is measured once a second", () => {
  const views = afterFailure(true)
  assert.deepEqual([views.look(viewAt(19, 19)), views.look(viewAt(20, 20))], [false, true])
})
