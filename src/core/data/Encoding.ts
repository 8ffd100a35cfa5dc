/**
 * The two encodings of a difference. Views use `edits`, in which a change to a list, a string or bytes costs about what has
 * changed. `stored` compares lists by index, and must never change, because log entries and states are stored in it.
 */
export type Encoding = "stored" | "edits"
