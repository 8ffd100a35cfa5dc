/**
 * The bully election's step function: takes one input, and returns the next state and outputs. No clock, no I/O.
 *
 * This file handles links and timeouts. `Messages` handles peers' messages, and `Verification` handles stalls.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import * as Reigns from "../../../protocol/Reign.ts"
import { claim, elect, overtake, sendClaim, settleClaim, takeBack, wait } from "./Claiming.ts"
import { Draft } from "./Draft.ts"
import { lose, rejoin } from "./Following.ts"
import { armPreemption, requestPreemption, resendCoordinator, sendCoordinator } from "./Hosting.ts"
import { onMessage } from "./Messages.ts"
import type { Input, Moment, Output, State, TimerName } from "./State.ts"
import { isLive, livePeers, reigns } from "./State.ts"
import { onStalled, settleVerification, stepDown, verified } from "./Verification.ts"

export const step = (
  state: State,
  input: Input,
  moment: Moment
): { readonly state: State; readonly outputs: ReadonlyArray<Output> } => {
  const draft = new Draft(state, moment)
  onInput(draft, input)
  return { state: draft.state, outputs: draft.outputs }
}

const onInput = (draft: Draft, input: Input): void => {
  const { moment, state } = draft
  switch (input._tag) {
    case "start":
      return draft.enter({ _tag: "listening" }, state.options.listenMs)
    case "up":
      return onUp(draft, input.peer, input.preempts)
    case "down":
      return onDown(draft, input.peer)
    case "suspected":
      // Forget its reported reign: it may follow another host when it comes back.
      draft.peer(input.peer, { live: false, reported: null })
      return onLoss(draft, input.peer, "silence")
    case "leaving":
      return draft.peer(input.peer, { isLeaving: true })
    case "recovered":
      draft.peer(input.peer, { live: true, refused: false, upSince: moment.now })
      return onReturn(draft, input.peer)
    case "reported":
      return onReported(draft, input.peer, input.reign)
    case "received":
      // Ignore messages from a peer without a link. It repeats them over the next one.
      if (state.peers.has(input.from)) onMessage(draft, input.from, input.message)
      return
    case "timer":
      return onTimer[input.name](draft)
    case "stalled":
      return onStalled(draft)
    case "fell-behind":
      // Continue as after a restart: the reign is stored, but nothing has been done under it.
      draft.set({ pending: null, askers: new Set() })
      return draft.enter({ _tag: "listening" }, null)
    case "caught-up":
      return rejoin(draft) ? undefined : draft.enter({ _tag: "listening" }, state.options.listenMs)
    case "hand-over":
      if (state.phase._tag === "hosting" && state.accepted !== null && isLive(state, input.to)) {
        draft.enter({ _tag: "handing", to: input.to }, draft.timeoutMs("handoverMs", [input.to]))
        draft.send(input.to, { _tag: "hand-over", reign: Reigns.ref(state.accepted), to: input.to, cuts: input.cuts })
      }
      return
    case "entitled":
      if (state.phase._tag !== "following") return reigns(state) ? undefined : elect(draft)
      // That host can show nothing more.
      if (state.accepted?.host === input.formerPartner) claim(draft, "silence", [Reigns.ref(state.accepted)])
      return
    case "resign":
      return state.phase._tag === "hosting" ? stepDown(draft) : undefined
    case "take-over":
      if (Reigns.equals(state.accepted, input.over) && state.phase._tag === "following") {
        claim(draft, "handover", [Reigns.ref(input.over)])
      }
      return
  }
}

// -------------------------------------------------------------------- links

const onUp = (draft: Draft, id: PeerId, preempts: boolean): void => {
  const peers = new Map(draft.state.peers)
  peers.set(id, {
    live: true,
    preempts,
    isLeaving: false,
    upSince: draft.moment.now,
    reported: null,
    toldAt: -Infinity,
    unanswered: 0,
    refused: false,
    overruled: 0,
    claimDueAt: -Infinity
  })
  draft.set({ peers })
  onReturn(draft, id)
}

/**
 * A peer has connected or recovered. A host announces its reign, a claimant sends its claim, and a node that had given
 * up on this host follows it again.
 */
const onReturn = (draft: Draft, id: PeerId): void => {
  const { accepted, phase } = draft.state
  switch (phase._tag) {
    case "hosting":
      sendCoordinator(draft, id)
      draft.outputs.push({ _tag: "timer", name: "repeat", ms: draft.state.options.repeatMs })
      return armPreemption(draft)
    case "claiming":
      return sendClaim(draft, id)
    case "verifying":
      return draft.set({ phase: { ...phase, returned: new Set(phase.returned).add(id) } })
    case "electing":
    case "awaiting":
    case "waiting":
      if (accepted?.host === id) rejoin(draft)
  }
}

const onDown = (draft: Draft, id: PeerId): void => {
  const peers = new Map(draft.state.peers)
  peers.delete(id)
  draft.set({ peers })
  onLoss(draft, id, "crash")
}

const onLoss = (draft: Draft, id: PeerId, cause: "crash" | "silence"): void => {
  const { accepted, phase } = draft.state
  switch (phase._tag) {
    case "following":
      if (accepted?.host === id) lose(draft, cause)
      else if (draft.state.pending?.from === id) draft.set({ pending: null })
      return
    case "claiming": {
      const holding = new Map(phase.holding)
      holding.delete(id)
      draft.set({ phase: { ...phase, holding } })
      return settleClaim(draft)
    }
    case "electing":
    case "awaiting":
      // The textbook algorithm learns only from its timeout that no OK will come.
      if (phase._tag === "electing" && draft.state.options.textbook === true) return
      // No higher node is left to wait for.
      if (livePeers(draft.state).every((other) => other < draft.state.self)) claim(draft, draft.state.lossCause)
      return
    case "handing":
      if (phase.to === id) takeBack(draft)
      return
    case "yielding":
      if (phase.to.host === id) takeBack(draft)
      return
    case "verifying":
      return verified(draft, id)
  }
}

const onReported = (draft: Draft, id: PeerId, reign: Reigns.ReignRef | null): void => {
  draft.peer(id, { reported: reign })
  const { accepted, phase } = draft.state
  if (phase._tag === "hosting" && isLive(draft.state, id) && !Reigns.equals(reign, accepted)) {
    // The peer believes in a reign of this node that this node never claimed.
    if (reign?.host === draft.state.self && reign.epoch > accepted!.epoch) overtake(draft, id, reign)
    else repeat(draft)
  } else if (phase._tag === "following" && accepted?.host === id && reign !== null && reign.epoch > accepted.epoch) {
    // The host now follows another node: ask which.
    askReign(draft, id)
  } else if (reign?.host === draft.state.self && !reigns(draft.state)) draft.send(id, { _tag: "withdrawn", reign })
}

const askReign = (draft: Draft, id: PeerId): void => {
  draft.set({ nonce: draft.state.nonce + 1 })
  draft.send(id, { _tag: "reign-query", nonce: draft.state.nonce })
}

// -------------------------------------------------------------------- time-outs

/** Repeats COORDINATOR to peers that have not answered, and rearms the timer. */
const repeat = (draft: Draft): void => {
  const { options, phase } = draft.state
  if (phase._tag === "claiming") {
    for (const id of livePeers(draft.state)) if (!phase.accepted.has(id)) sendClaim(draft, id)
  } else if (phase._tag === "hosting") resendCoordinator(draft)
  else return
  draft.outputs.push({ _tag: "timer", name: "repeat", ms: options.repeatMs })
}

const onPhaseTimeout = (draft: Draft): void => {
  const { phase } = draft.state
  switch (phase._tag) {
    case "awaiting":
    case "waiting":
      return rejoin(draft) ? undefined : elect(draft)
    case "listening": {
      // Such a node sends no ELECTION, to which its host would answer.
      const isMute = draft.awaitsMatch || (draft.isHeldBack && draft.state.lossCause !== "start")
      return isMute && rejoin(draft) ? undefined : elect(draft)
    }
    case "electing":
      return claim(draft, draft.state.lossCause)
    case "claiming":
      // Disconnect peers that send heartbeats but do not answer.
      for (const id of livePeers(draft.state)) {
        if (!phase.accepted.has(id) && !phase.holding.has(id)) {
          draft.outputs.push({ _tag: "abandon", peer: id })
          draft.peer(id, { live: false })
        }
      }
      settleClaim(draft)
      // The hosts that other peers follow have had enough time to answer.
      if (draft.state.phase === phase) {
        for (const { host } of phase.holding.values()) draft.outputs.push({ _tag: "renew", peer: host })
        wait(draft)
      }
      return
    case "handing":
    case "yielding":
      return takeBack(draft)
    case "verifying":
      return settleVerification(draft, phase.offered)
  }
}

const onProbeTimeout = (draft: Draft): void => {
  const { accepted, pending, phase } = draft.state
  if (accepted === null || phase._tag !== "following") return
  if (draft.hostAlive && draft.moment.silentMs(accepted.host) < draft.timeoutMs("probeMs", [accepted.host])) {
    if (pending !== null) draft.refuse(pending.from, pending.reign)
    draft.set({ pending: null })
  } else lose(draft, "silence")
}

const onTimer: { readonly [name in TimerName]: (draft: Draft) => void } = {
  repeat,
  preempt: requestPreemption,
  probe: onProbeTimeout,
  phase: onPhaseTimeout
}
