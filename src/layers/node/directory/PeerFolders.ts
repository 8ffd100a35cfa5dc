/** The folders in which a peer keeps its journal, its sleeping rooms and a committed game's log. */
export const peerFolders: ReadonlyArray<string> = ["journal", "sleeping", "raft"]
