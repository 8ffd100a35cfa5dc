/**
 * Saves a thin client's seat token and position in a file, so that it gets its seat back after being killed and
 * restarted, and notices if its play was undone meanwhile.
 *
 * Each process has its own file, named with its process id. On start, a process claims a file that belongs to the same
 * player and a dead process by renaming it. The rename is atomic, so two processes never share a seat. Process ids can
 * be reused, so the owner also touches its file periodically.
 */
import { Clock, Effect, Either, Schedule, Schema, type Scope } from "effect"
import { createHash } from "node:crypto"
import { renameSync, writeFileSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { hostname } from "node:os"
import { join } from "node:path"
import type { Player } from "../../core/client/session/State.ts"
import { Profile, SeatToken } from "../../protocol/Ids.ts"
import { TokenChain } from "../../protocol/SeatTokens.ts"
import { formatOfJson } from "../../protocol/StoredFormat.ts"
import { StoredPosition } from "../../protocol/StoredPosition.ts"
import { periodic, runner } from "../../services/node/Supervisor.ts"
import * as OwnDirectory from "../network/identity/OwnDirectory.ts"
import * as WholeFile from "../network/identity/WholeFile.ts"
import { tokensInMemory } from "./Tokens.ts"

/** Files older than this are deleted, since no room reserves a seat for so long. */
const keptMs = 24 * 60 * 60 * 1_000
/** How often a file is touched, and the age at which it counts as abandoned even if its process id is in use. */
const touchEveryMs = 5_000
const untouchedMs = 30_000
/** Larger files are not seat files. */
const fileBytesMax = 4_096

const Kept = Schema.Struct({
  hostless: Schema.Literal(1),
  token: SeatToken,
  profile: Profile,
  tokens: Schema.optionalWith(TokenChain, { exact: true }),
  position: Schema.optional(Schema.NullOr(StoredPosition))
})
type Kept = typeof Kept.Type
const decode = Schema.decodeUnknownEither(Schema.parseJson(Kept))
const fileName = /^seat-[0-9a-f]{16}-(\d{1,10})\.json$/

const isRunning = (pid: number): boolean => {
  // In a container, a restarted program often has the same process id.
  if (pid === process.pid) return false
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM"
  }
}

const messageOf = (error: unknown): string => error instanceof Error ? error.message : String(error)

/** Claims this player's first abandoned file, and returns its contents. */
const takeOver = async (directory: string, prefix: string, own: string, nowMs: number): Promise<Kept | null> => {
  for (const name of await Fs.readdir(directory)) {
    const pid = fileName.exec(name)?.[1]
    if (pid === undefined) continue
    const path = join(directory, name)
    try {
      const ageMs = nowMs - (await Fs.stat(path)).mtimeMs
      if (ageMs < untouchedMs && isRunning(Number(pid))) continue
      // The seats of a newer release are left to that release.
      if (formatOfJson(await WholeFile.read(directory, name, fileBytesMax) ?? "", "hostless") > 1) continue
      if (ageMs > keptMs) await Fs.rm(path, { force: true })
      else if (name.startsWith(prefix)) {
        await Fs.rename(path, join(directory, own))
        const kept = decode(await WholeFile.read(directory, own, fileBytesMax))
        if (Either.isRight(kept)) return kept.right
      }
    } catch {
      // Another process claimed or deleted the file first.
    }
  }
  return null
}

/**
 * Synchronous, because the move that needs the new token follows at once. The file only has to outlive the process, so
 * it is not flushed to disk.
 */
const save = (path: string, kept: Kept): void => {
  writeFileSync(`${path}.tmp`, `${JSON.stringify(kept)}\n`, { mode: 0o600 })
  renameSync(`${path}.tmp`, path)
}

/**
 * Returns the seat that this player held when its program was killed, or else the result of `fresh`. The seat is saved
 * in `directory`, readable only by this user, until the scope closes. `whose` identifies the player. If the file cannot
 * be written, a warning is logged and the seat will not survive the process.
 */
export const hold = <E, R>(
  directory: string,
  whose: ReadonlyArray<string>,
  fresh: Effect.Effect<Player, E, R>,
  /** Asked when the scope closes: whether the next program will need the seat. */
  isKept: () => boolean = () => false
): Effect.Effect<Player, E, R | Scope.Scope> =>
  Effect.gen(function*() {
    const id = createHash("sha256").update(JSON.stringify([hostname(), ...whose])).digest("hex").slice(0, 16)
    const own = `seat-${id}-${process.pid}.json`
    const nowMs = yield* Clock.currentTimeMillis
    const told = (why: string) =>
      Effect.logWarning(`cannot save the seat, so it will be lost if this program is killed: ${why}`)
    const attempt = <A>(run: () => Promise<A>) => Effect.tryPromise({ try: run, catch: messageOf })

    const isMade = yield* attempt(() => OwnDirectory.make(directory)).pipe(
      Effect.flatMap((open) => open === null ? Effect.void : Effect.logWarning(open)),
      Effect.as(true),
      Effect.catchAll((why) => Effect.as(told(why), false))
    )
    if (!isMade) return { tokens: tokensInMemory(), ...yield* fresh }
    const before = yield* Effect.orElseSucceed(
      attempt(() => takeOver(directory, `seat-${id}-`, own, nowMs)),
      () => null
    )
    const { profile, token } = before ?? (yield* fresh)
    let kept: Kept = before ?? { hostless: 1, token, profile }
    const path = join(directory, own)
    yield* Effect.addFinalizer(() =>
      isKept() ? Effect.void : Effect.promise(() => Fs.rm(path, { force: true }).catch(() => {}))
    )
    yield* attempt(() => WholeFile.replace(directory, own, `${JSON.stringify(kept)}\n`)).pipe(
      Effect.catchAll(told)
    )
    const touch = Effect.flatMap(
      Clock.currentTimeMillis,
      (ms) => attempt(() => Fs.utimes(path, ms / 1_000, ms / 1_000))
    )
    yield* periodic("seat file refresh", Schedule.spaced(touchEveryMs), Effect.ignore(touch))
    const run = yield* runner("seat file warnings")
    let isFailing = false
    const write = (change: Partial<Kept>): void => {
      kept = { ...kept, ...change }
      try {
        save(path, kept)
        isFailing = false
      } catch (error) {
        if (!isFailing) run(told(messageOf(error)))
        isFailing = true
      }
    }
    return {
      token,
      profile,
      tokens: { read: () => kept.tokens ?? null, write: (tokens) => write({ tokens }) },
      positions: { read: () => kept.position ?? null, write: (position) => write({ position }) }
    } satisfies Player
  })
