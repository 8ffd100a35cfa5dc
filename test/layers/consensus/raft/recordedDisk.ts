/**
 * Reads the file system calls that `recordedDisk.c` has recorded, and reconstructs the disk after any of them. A process kill keeps
 * everything so far. A power failure keeps what was synced, plus an arbitrary part of the rest.
 */
import Fs from "node:fs"
import { join } from "node:path"

export type Call =
  | { readonly _tag: "make" | "unlink"; readonly name: string; readonly file: number }
  | { readonly _tag: "rename"; readonly name: string; readonly to: string }
  | { readonly _tag: "write"; readonly file: number; readonly at: number; readonly bytes: Buffer }
  | { readonly _tag: "truncate"; readonly file: number; readonly size: number }
  | { readonly _tag: "sync"; readonly file: number }
  | { readonly _tag: "syncNames" }
  /** Marks that this many groups of writes have been acknowledged. */
  | { readonly _tag: "told"; readonly groups: number }

export const callsIn = (text: string): ReadonlyArray<Call> => {
  const files = new Map<string, number>()
  return text.split("\n").slice(0, -1).map((line, at): Call => {
    const [call, name = "", number, hex = ""] = line.split("\t")
    const bytes = Buffer.from(hex, "hex")
    if (call === "told") return { _tag: "told", groups: Number(number) }
    if (call === "sync" && name === "") return { _tag: "syncNames" }
    if (call === "make") files.set(name, at)
    const file = files.get(name)
    if (file === undefined) throw new Error(`The creation of ${name} was not recorded.`)
    switch (call) {
      case "make":
      case "unlink":
        return { _tag: call, name, file }
      case "rename":
        files.set(bytes.toString(), file)
        return { _tag: call, name, to: bytes.toString() }
      case "write":
        return { _tag: call, file, at: Number(number), bytes }
      case "truncate":
        return { _tag: call, file, size: Number(number) }
      default:
        return { _tag: "sync", file }
    }
  })
}

const changed = (content: Buffer, call: Call, keep: number): Buffer => {
  if (call._tag === "truncate") {
    return call.size <= content.length
      ? content.subarray(0, call.size)
      : Buffer.concat([content, Buffer.alloc(call.size - content.length)])
  }
  if (call._tag !== "write") return content
  const bytes = call.bytes.subarray(0, keep)
  const next = Buffer.alloc(Math.max(content.length, call.at + bytes.length))
  content.copy(next)
  bytes.copy(next, call.at)
  return next
}

/** The sector size in bytes. Sectors are written atomically. */
const sector = 512

/**
 * The files after the first `count` calls. `chance` returns a number from 0 to 1 that decides how much of each unsynced
 * write survives; without it, all do. Directory changes keep their order, as in a journalling file system.
 */
export const filesAfter = (
  calls: ReadonlyArray<Call>,
  count: number,
  chance?: () => number
): ReadonlyMap<string, Buffer> => {
  const past = calls.slice(0, count)
  const isSynced = (call: Call, i: number): boolean =>
    past.some((later, k) =>
      k > i && ("file" in call && (call._tag === "write" || call._tag === "truncate")
        ? later._tag === "sync" && later.file === call.file
        : later._tag === "syncNames")
    )
  const contents = new Map<number, Buffer>()
  const names = new Map<string, number>()
  let namesGoOn = true
  past.forEach((call, i) => {
    const isSafe = chance === undefined || isSynced(call, i)
    if (call._tag === "write" || call._tag === "truncate") {
      const luck = isSafe ? 1 : chance()
      const size = call._tag === "write" ? call.bytes.length : 0
      // Lost, complete, or truncated.
      const keep = luck > 0.6 ? size : luck > 0.4 ? Math.floor(size * luck / sector) * sector : 0
      if (isSafe || luck > 0.4) contents.set(call.file, changed(contents.get(call.file) ?? Buffer.alloc(0), call, keep))
    } else if (call._tag === "make" || call._tag === "unlink" || call._tag === "rename") {
      namesGoOn &&= isSafe || chance() > 0.3
      if (!namesGoOn) return
      if (call._tag === "make") names.set(call.name, call.file)
      else if (call._tag === "rename") names.set(call.to, names.get(call.name)!)
      if (call._tag !== "make") names.delete(call.name)
    }
  })
  return new Map([...names].map(([name, file]) => [name, contents.get(file) ?? Buffer.alloc(0)]))
}

/** Puts files into an empty directory. */
export const layOut = (directory: string, files: ReadonlyMap<string, Buffer>): void => {
  for (const [name, content] of files) Fs.writeFileSync(join(directory, name), content)
}
