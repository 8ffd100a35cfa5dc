/** README.md explains each kind. */
export type Kind =
  | "lost"
  | "untold"
  | "repeated"
  | "reordered"
  | "phantom"
  | "unanswered"
  | "diverged"
  | "unread"
  | "effect missing"
  | "effect repeated"
  | "effect undone"
  | "key reused"
  | "not undone"
  | "canary"
  | "wrong rules"
  | "reapplied"
  | "mismigrated"

export type Violation = `${Kind}: ${string}`
