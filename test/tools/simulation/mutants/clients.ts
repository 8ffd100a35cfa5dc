/** Mutants of inputs, views and the notices that clients receive. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, B, C, crash, forever, loss, partition, pause, type Scenario, stuck } from "./scenario.ts"

/** Views are lost and reordered, and several are in flight at a time. */
const lossyClients: Scenario = {
  nodes: 1,
  players: 2,
  transport: "udp",
  durationMs: 3_000,
  network: { latencyMs: 40, jitterMs: 30 },
  faults: [at(1_500, loss(0.2, forever))]
}

export const clients: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "recognising a bot's repeated actions",
    edits: [edit("core/host/sequencer/Requests.ts", "Actions.resultOf(state, sender, request) !== null", "false")],
    // A's batch is held back, so A repeats it, and all copies arrive together.
    scenario: { nodes: 2, game: "notebook", durationMs: 2_500, faults: [at(1_200, stuck(A, B, 1_000))] },
    caughtBy: /^actions:/
  },
  {
    lacks: "refusing a bot's move from an earlier turn",
    edits: [edit("core/room/Turns.ts", `scope === "turn" && seen < began.turn`, "false")],
    // A's move is held back while its turn times out and comes round again.
    scenario: {
      nodes: 2,
      game: "turns",
      durationMs: 14_000,
      faults: [6_000, 7_700, 9_500, 11_300].map((atMs) => at(atMs, stuck(A, B, 1_000)))
    },
    caughtBy: /^turns:/
  },
  {
    lacks: "input deduplication",
    edits: [
      edit(
        "core/room/Room.ts",
        "if (record === undefined || number !== record.lastInput + 1) continue",
        "if (record === undefined) continue"
      ),
      edit("core/host/InputBuffer.ts", "if (input[0] < expected) known++", "if (input[0] < 1) known++"),
      edit("core/host/InputBuffer.ts", "else if (input[0] === expected && (queue", "else if (expected > 0 && (queue")
    ],
    // Acknowledgements are held back, so A resends its inputs.
    scenario: { nodes: 2, durationMs: 2_500, faults: [at(800, stuck(B, A, 1_000))] },
    caughtBy: /^3:/
  },
  {
    lacks: "resending inputs until they are acknowledged",
    edits: [
      edit(
        "core/room/InputLedger.ts",
        "nowMs - sentAtMs >= sendAgainAfterMs",
        "nowMs - sentAtMs >= Infinity * sendAgainAfterMs"
      ),
      edit(
        "core/room/InputLedger.ts",
        "(ledger: Ledger): Ledger => ({ ...ledger, sentAtMs: -Infinity })",
        "(ledger: Ledger): Ledger => ledger"
      ),
      edit("core/room/InputLedger.ts", "? pending : null", "? pending.filter(([number]) => number > sentNumber) : null")
    ],
    // A's inputs are in flight when the host crashes.
    scenario: {
      nodes: 2,
      mode: "liveness",
      durationMs: 2_000,
      faults: [at(800, stuck(A, B, 1_000)), at(1_600, crash(B))]
    },
    caughtBy: /^5: .*not acknowledged/
  },
  {
    lacks: "loss notices",
    edits: [
      edit(
        "layers/hosting/UndonePlay.ts",
        "notices.unsafeOffer({ _tag: \"lost\", room, lost })",
        ""
      )
    ],
    // C's clock runs ahead while the others fail over, and goes back when their side wins.
    scenario: { durationMs: 3_200, faults: [at(800, partition([C], 800))] },
    caughtBy: /^2: .*without a notice/
  },
  {
    lacks: "ignoring older views from a server that lags (quorum)",
    edits: [
      edit(
        "core/client/session/Views.ts",
        "if (shown !== null && epoch <= shown.epoch && !follows(",
        "if (shown !== null && epoch < 0 && !follows("
      )
    ],
    // A falls behind the host, and then it is the only server that the clients can reach.
    scenario: {
      players: 2,
      quorum: true,
      durationMs: 3_200,
      faults: [
        at(1_400, stuck(C, A, 1_800)),
        at(1_600, { kind: "sparse", pairs: [[A, B], [A, C], [B, C], [A, 3], [A, 4]], forMs: forever })
      ]
    },
    caughtBy: /^2: client/
  },
  {
    lacks: "loss notices for thin clients whose server is gone",
    edits: [
      edit("core/client/session/Step.ts", "if (ticks !== null) draft.set(", "if (false) draft.set(")
    ],
    // A misses a second of play. Then the only server that has it crashes.
    scenario: {
      nodes: 2,
      players: 2,
      transport: "udp",
      durationMs: 5_000,
      faults: [at(1_500, partition([A], 1_000)), at(1_500, pause(A, 1_000)), at(2_490, crash(B))]
    },
    caughtBy: /^2: .*without a notice/
  },
  {
    lacks: "restarting the audit of inputs in another lineage",
    edits: [
      edit(
        "layers/clients/sessions/SeatAudit.ts",
        "!(continues(before, view) && this.wasHere && isHere)",
        "!(continues(before, before) && this.wasHere && isHere)"
      )
    ],
    scenario: {
      nodes: 2,
      players: 2,
      transport: "udp",
      durationMs: 5_000,
      faults: [at(1_500, partition([B, 2], 1_500))]
    },
    caughtBy: /^3:/
  },
  {
    lacks: "decoding a view against the baseline that it names",
    edits: [
      edit(
        "core/client/session/Views.ts",
        "named === null ? base : earlier.find(({ number }) => number === named)",
        "base"
      )
    ],
    scenario: lossyClients,
    caughtBy: /^exact:/
  },
  {
    lacks: "repeating acknowledgements when views can be lost",
    edits: [
      edit(
        "core/client/session/ViewSender.ts",
        "if (this.isLossy) {",
        "if (this.isLossy) { if (ack !== 'same') this.ack = ack;"
      )
    ],
    // Only a game with `prediction` sends them beside the shared view.
    scenario: { ...lossyClients, game: "predictedChimes" },
    caughtBy: /^exact:/
  },
  {
    lacks: "heartbeat views for clients that extrapolate",
    edits: [edit("core/client/session/RoomFeed.ts", " || view.clock - before.view.clock >= this.heartbeatTicks", "")],
    // The oracle starts to expect heartbeats after 12 s.
    scenario: { nodes: 1, players: 2, transport: "udp", durationMs: 15_000, faults: [] },
    caughtBy: /^exact: .*received no view/
  },
  {
    lacks: "extrapolating every tick between a baseline and its view",
    edits: [
      edit("core/client/session/ViewCodec.ts", "after(expected, further)", "after(expected, Math.min(1, further))")
    ],
    scenario: lossyClients,
    caughtBy: /^exact:/
  },
  {
    lacks: "sending the differences from the extrapolated state",
    edits: [
      edit(
        "core/client/session/ViewCodec.ts",
        "codec.write(out, written, expected)",
        "codec.write(out, { ...written, game: expected.game }, expected)"
      )
    ],
    scenario: lossyClients,
    caughtBy: /^exact:/
  }
]
