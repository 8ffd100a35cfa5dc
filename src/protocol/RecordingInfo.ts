/** What a backend, or an app between tabs, learns of a failure before it asks for the file. */

export interface RecordingInfo {
  /** Names the error. Pass it with `id` to get the file. */
  readonly key: string
  /** The room's UUID if it has one, and otherwise its name. */
  readonly id: string
  /** Such as `moves.bid` or `step`. */
  readonly rule: string
  readonly message: string
  /** The frames, one on each line. */
  readonly stack: string
  /** The request was `refused`, the room was `suspended` or `ended`, or a view was `ignored`. */
  readonly result: "refused" | "suspended" | "ended" | "ignored"
  /** When it was recorded, in milliseconds since 1970. */
  readonly atMs: number
  /** The error has occurred at least this often, in any room. */
  readonly count: number
  /** The ids of the latest other rooms in which it has occurred, if any. They have no recording of it. */
  readonly alsoIn?: ReadonlyArray<string>
}

export interface RecordingOptions {
  /**
   * The key of a listed failure.
   * @default the failure that has suspended the room, or else its recent play
   */
  readonly key?: string | undefined
}
