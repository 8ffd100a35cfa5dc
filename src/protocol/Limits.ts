/** Limits that clients check too. They are apart from their schemas, which a page need not download. */

export const tokenLengthMax = 8_192
/** The maximum size of an account's `data` as MessagePack. */
export const accountBytesMax = 1_024
/** The maximum size of one effect, or of one answer, as MessagePack. */
export const effectBytesMax = 16_384
/** The maximum size of one announced event as MessagePack. */
export const eventBytesMax = 1_024
/** The maximum size of a view, and of a private view, as a node sends it. */
export const viewBytesMax = 8 * 1024 * 1024
/** The maximum number of inputs in one message, and of unacknowledged inputs that a client keeps. */
export const inputsPerMessageMax = 64
/** The maximum number of awake rooms on a runner or gateway, which send and store their rooms by shard or one by one. */
export const shardedRoomsMax = 10_000
/** How often a node tells a waiting client its place in the queue. */
export const queueNoticeEveryMs = 3_000
/** An empty room frees its slot after this time. A host or a leader ends it, and a runner unloads it. */
export const emptyRoomMs = 60_000

/** A browser keeps the passes of this many replays. */
export const passesMax = 100
export const replaysPerPage = 50
