/** The oracle of the Raft log that holds the registry. It checks each runner's reports of its own copy. */
import type { Disk } from "../../layers/raft/RaftStorageMemory.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { Presence } from "../../protocol/Voters.ts"

export class Leaders {
  private cluster: string | null = null
  private readonly byTerm = new Map<number, PeerId>()
  private readonly disks = new Map<PeerId, Disk>()

  constructor(private readonly fail: (what: string) => void) {}

  reported({ log, self: { id, name } }: Presence, disk: Disk): void {
    if (log === null) return
    if ((this.disks.get(id) ?? disk) !== disk) this.fail(`one vote: ${name} uses the voter id of a lost disk`)
    this.disks.set(id, disk)
    if (log.isEmpty) return
    const { leader, origin, term } = log
    if ((this.cluster ??= origin.id) !== origin.id) this.fail(`one cluster: ${name} is in a second cluster`)
    if (leader === null) return
    if ((this.byTerm.get(term) ?? leader) !== leader) this.fail(`one leader: term ${term} has two leaders`)
    this.byTerm.set(term, leader)
  }
}
