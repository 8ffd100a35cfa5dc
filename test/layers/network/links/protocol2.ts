/** What a node of hostless 0.6.0 sends, as recorded from a real one, and what it can read of a node that it cannot link with. */
import { Effect, Schema, type Scope } from "effect"
import { assert } from "vitest"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { idOf, type RawConnection, type Wiring, World } from "../../../../src/tools/transportkit/LinkNodes.ts"

const unpadded = Buffer.from(
  "0000073b0092a968616e647368616b6583a45f746167a568656c6c6fa26d65de0014a776657273696f6e02a7636c7573746572a474657374"
    + "a467616d65a4706f6e67ab67616d6556657273696f6e01a572756c657383a776657273696f6e01a66f6c6465737401a57368617065cef8d6"
    + "5618a967616d655368617065cef8d65618ab6576656e74466f726d617403a8656c656374696f6ea562756c6c79a671756f72756dc2a67065"
    + "65724964d92461323933313933652d616436632d386531642d613063352d656635623665666465323761ab696e6361726e6174696f6e00a7"
    + "70726f63657373d9203032316436646339613430363833356565623766316365646632646432316534a46e616d65a3416461a86265617450"
    + "6f7274cdc1a8aa636c69656e74506f7274cdc364a470616765c0a8707265656d707473c3a461757468a46e6f6e65a761646472657373ad31"
    + "32372e37372e3133302e3130a56e6f6e6365d9206430353562343363633831633733396137623862333136366161313664613963a3706164"
    + "da05b4",
  "hex"
)
export const hello = Buffer.concat([unpadded, Buffer.alloc(1_460, " ")])

export const announcement = Buffer.from(
  `{"hostless":2,"cluster":"test","game":"pong","peerId":"1f501c10-7c54-8e1d-a0c5-e7c120f0517c","name":"Ada",`
    + `"clientPort":50020,"kind":"announce","address":"127.77.130.1","port":50010}`
)

/** The fields that 0.6.0 needs in order to report another version's announcement. */
export const readAnnouncement = (datagram: Uint8Array) =>
  Schema.decodeSync(Schema.parseJson(Schema.Struct({
    hostless: Schema.Int,
    kind: Schema.Literal("announce", "answer"),
    cluster: Schema.String,
    game: Schema.String,
    name: Schema.String,
    address: Schema.String
  })))(Buffer.from(datagram).toString())

/** Whichever of the two dials, a node reports one of 0.6.0, and sends it what it needs to do the same. */
export const refuseEachOther = (wiring: Wiring): Effect.Effect<void, unknown, Scope.Scope> =>
  Effect.gen(function*() {
    const world = new World(wiring)
    const acceptor = yield* world.node({ n: 1, heard: false })
    const raw = yield* wiring.dial(acceptor.links.place)
    raw.write(hello)
    assert.deepStrictEqual(yield* raw.awaits("refused"), {
      _tag: "refused",
      reason: "version",
      detail: `protocol version ${protocolVersion} here, 2 there`
    })
    assert.deepStrictEqual(acceptor.links.otherProtocols().map(({ protocol }) => protocol), [2])

    const dialled = yield* Effect.makeLatch()
    const connections: Array<RawConnection> = []
    const place = yield* wiring.listen(3, (one) => {
      connections.push(one)
      dialled.unsafeOpen()
    })
    const dialler = yield* world.node({ n: 2, heard: false, places: [place] })
    yield* dialled.await
    const old = connections[0]!
    const { me } = yield* old.awaits("hello")
    assert.deepInclude(me, { version: protocolVersion, peerId: idOf(2) })
    old.say("handshake", { _tag: "refused", reason: "version", detail: `protocol version 2 here, ${me.version} there` })
    yield* old.over
    assert.deepStrictEqual(dialler.links.otherProtocols().map(({ protocol }) => protocol), [2])
  })
