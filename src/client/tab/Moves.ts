/** Leads a player from a match's old link to its new one. Only a browser that took part in the move knows the way. */
import { bytesToHex, hexToBytes, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js"
import { Either, Redacted } from "effect"
import * as Envelope from "../../core/noise/Envelope.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import type { Place } from "../../protocol/InvitationLink.ts"
import type { Page } from "./Page.ts"
import { inAnySlot, type Slot } from "./Slots.ts"

/** The new invitation is encrypted with the old one, so that this entry reveals neither. */
const entryOf = (old: Invitation.Invitation): { readonly name: string; readonly key: Uint8Array } => {
  const { signalling, topic } = Invitation.keysOf(old)
  return { name: `moved:${topic}`, key: Invitation.deriveKey(signalling, "moved") }
}

export const remember = ({ storage }: Slot, old: Invitation.Invitation, next: Invitation.Invitation): void => {
  const { key, name } = entryOf(old)
  storage.setItem(name, bytesToHex(Envelope.seal(key, utf8ToBytes(Redacted.value(next)), randomBytes)))
}

export const latest = (page: Page, place: Place): Place => {
  const { key, name } = entryOf(place.invitation)
  const sealed = inAnySlot(page, name) ?? ""
  const text = /^(?:[0-9a-f]{2})+$/.test(sealed) ? Envelope.open(key, hexToBytes(sealed)) : null
  const invitation = text && Either.getOrNull(Invitation.parse(new TextDecoder().decode(text)))
  return invitation === null ? place : latest(page, { invitation, match: "" })
}
