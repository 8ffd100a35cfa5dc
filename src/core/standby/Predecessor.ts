/**
 * A runner that wants to join may find another member at its own address. That is usually its crashed predecessor, but
 * may be a living *twin*, as when two containers have the same inner address. Only a twin answers challenges.
 */
import type { Applicant, Member, Registry } from "../../protocol/Registry.ts"

/** One answer proves little, because a process may have sent it just before it crashed. */
const answersOfTwin = 3

const sharesAddress = (a: Applicant, b: Applicant): boolean =>
  a.peerId === b.peerId || (a.port === b.port && (a.host && b.host ? a.host === b.host : a.address === b.address))

export class Predecessor {
  member: Member | undefined
  private answers = 0
  /** The last version of the registry in which all members knew the predecessor, and so needed its echoes. */
  private knownUntil = 0

  constructor(private readonly self: Applicant) {}

  /** `isNews` is false for a registry that may be older than this process. */
  learn({ members, version }: Registry, isNews: boolean): void {
    const { member: before, self } = this
    const hasJoined = members.some(({ process }) => process === self.process)
    const member = this.member = hasJoined ? undefined : members.find((one) => sharesAddress(one, self))
    if (member === undefined) return
    if (member.number !== before?.number) this.answers = 0
    else if (isNews && before.challenged !== 0 && member.challenged !== before.challenged) this.answers++
    this.knownUntil = member.isKnown ? version : 0
  }

  /** Whether the predecessor seems dead, and a challenged member therefore cannot keep its lease through echoes. */
  endsLeaseOf({ challenged, number }: Member): boolean {
    return this.answers === 0 && (number === this.member?.number || challenged <= this.knownUntil)
  }

  /** The member, once it has proved that it runs. One that is draining will leave, and is waited for. */
  get twin(): Member | undefined {
    return this.answers >= answersOfTwin && this.member?.isDraining === false ? this.member : undefined
  }
}
