/** The membership of a runner whose storage no other process can open. It needs no lease, and any other member has died. */
import type { Applicant, Command, Member, Registry } from "../../protocol/Registry.ts"
import { Membership } from "./Membership.ts"

export class SoleMembership extends Membership {
  private dead: Member | undefined

  constructor(self: Applicant) {
    super(self, 0, new Map())
  }

  override learn(registry: Registry, nowMs: number): void {
    super.learn(registry, nowMs)
    this.dead = registry.members.find((one) => one !== this.me)
  }

  override hasLease(): boolean {
    return this.me !== undefined
  }

  override next(nowMs: number, wallMs: number): Command | null {
    return this.dead === undefined ? super.next(nowMs, wallMs) : { _tag: "say", by: this.dead.number, what: "leaving" }
  }
}
