/** What the ledger records. It is plain data, in the order in which it happened. */

/** What a story does to the cluster. Gateways hold no play, so their starts and ends are left out. */
export type Operation =
  | { readonly type: "start" | "stop" | "kill" | "power cut" | "wipe"; readonly node: string }
  | { readonly type: "cut"; readonly side: ReadonlyArray<string> }
  | { readonly type: "heal" }
  /** The running nodes have been seen to form one cluster. */
  | { readonly type: "settled" }
  | Intent

/** What the operator means by a deploy. */
export type Intent =
  /** The operator asks to undo this version, or has seen the earlier one in force again. */
  | { readonly type: "undo" | "undone"; readonly version: number }
  /** Only one node ever gets these rules. */
  | { readonly type: "canary"; readonly rules: string }

interface Place {
  readonly player: string
  readonly room: string
}

/** What players and the backend see. Moves have unique names. */
export type Observation =
  /** `page` counts the page loads of the story. Only one page's moves have an order. `version` is the page's. */
  | Place & { readonly type: "sent"; readonly move: string; readonly page: number; readonly version: number }
  | { readonly type: "acknowledged"; readonly move: string }
  /** The reason is the client's, or `unknown` if the page was closed first. */
  | { readonly type: "failed"; readonly move: string; readonly reason: string }
  /** The player's view has stopped showing a move of theirs that was acknowledged. */
  | { readonly type: "vanished"; readonly move: string }
  /** A view names the rules that applied an acknowledged move, or now names others. They begin with their version. */
  | { readonly type: "applied"; readonly move: string; readonly rules: string }
  /** A page of this version shows a room. Each migration has added one to `migratedTo`. */
  | Place & { readonly type: "shown"; readonly version: number; readonly migratedTo: number }
  | Place & { readonly type: "rollback"; readonly cause: string; readonly seconds: number }
  | Place & { readonly type: "error"; readonly reason: string }
  | { readonly type: "effect"; readonly room: string; readonly effect: string; readonly key: string }
  /** The player's view at the end. Each of the moves and deadlines has emitted its name as an effect. */
  | Place & { readonly type: "final"; readonly moves: ReadonlyArray<string>; readonly deadlines: ReadonlyArray<string> }

export type Entry = (Operation | Observation) & { readonly atMs: number }

export type History = ReadonlyArray<Entry>

export type EntryOf<Type extends Entry["type"]> = Entry & { readonly type: Type }

export const entriesOf = <Type extends Entry["type"]>(history: History, type: Type): ReadonlyArray<EntryOf<Type>> =>
  history.filter((entry): entry is EntryOf<Type> => entry.type === type)
