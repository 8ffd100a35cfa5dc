import { assert, it } from "@effect/vitest"
import { Context, Effect, Layer } from "effect"
import { Gather } from "../../../../src/entries/games.ts"
import * as SessionsServed from "../../../../src/layers/clients/sessions/SessionsServed.ts"
import * as PageServerHttp from "../../../../src/layers/http/page/PageServerHttp.ts"
import * as WebGatewayHttp from "../../../../src/layers/http/page/WebGatewayHttp.ts"
import { Rejections } from "../../../../src/services/clients/Rejections.ts"
import { WebGateway } from "../../../../src/services/http/WebGateway.ts"
import { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import { MemoryGame } from "../../clients/sessions/memoryGame.ts"
import { keyOf } from "../../clients/sessions/sessionClient.ts"
import { get } from "../../http/page/gatewayHouse.ts"

it.scoped("the status names the fields that differed to the node's owner, but not to a player", () =>
  Effect.gen(function*() {
    const trouble = { what: "differed", detail: "Room main differed in game.hands.1.ace-of-spades." } as const
    const troubled = Effect.map(
      NodeStatus,
      ({ status }) => ({ status: Effect.map(status, (all) => ({ ...all, trouble })) })
    )
    const services = yield* Layer.build(WebGatewayHttp.layer.pipe(
      Layer.provide([SessionsServed.layer, Layer.effect(NodeStatus, troubled)]),
      Layer.provide(PageServerHttp.layer({ address: "127.0.0.1", port: 0, origin: "https://game.example/" })),
      Layer.provide(new MemoryGame({ game: Gather }).layer),
      Layer.provide(Rejections.layer)
    ))
    const { page, sharedPages } = Context.get(services, WebGateway)
    const statusFor = (link: string) => get(Number(new URL(page).port), "/api/status", { "hostless-key": keyOf(link) })
    assert.deepEqual(JSON.parse((yield* statusFor(page)).body).trouble, trouble)
    assert.equal((yield* statusFor(sharedPages[0]!)).status, 401)
  }))
