/** The browsers of a party after all its tabs have closed, as a file. */
import { Effect } from "effect"
import { gunzipSync, gzipSync } from "node:zlib"
import { inMemory, put } from "../../../../src/layers/tab/Store.ts"
import { Browser } from "../evenings/Browser.ts"
import type { Pupil } from "./Pupil.ts"

type Entries<A> = ReadonlyArray<readonly [string, A]>

export interface StoredPupil {
  readonly name: string
  readonly seat: number | null
  readonly local: Entries<string>
  readonly databases: Entries<Entries<unknown>>
}

export interface StoredParty {
  readonly link: string
  readonly notes: ReadonlyArray<number>
  readonly pupils: ReadonlyArray<StoredPupil>
}

export type StoredParties = Readonly<Record<"crashed together" | "left in turn", StoredParty>>

export const store = ({ browser, firstSeat, name }: Pick<Pupil, "browser" | "firstSeat" | "name">): StoredPupil => ({
  name,
  seat: firstSeat,
  local: [...browser.local.items],
  databases: [...browser.databases].map(([key, database]) => [key, Effect.runSync(database.read(""))])
})

export const restore = ({ databases, local, name }: StoredPupil) => {
  const browser = new Browser(name)
  for (const [key, value] of local) browser.local.setItem(key, value)
  for (const [database, entries] of databases) {
    const restored = inMemory()
    Effect.runSync(restored.write(entries.map(([key, value]) => put(key, value)), true))
    browser.databases.set(database, restored)
  }
  return browser
}

export const encode = (parties: StoredParties) =>
  gzipSync(JSON.stringify(parties, (_, value) => value instanceof Uint8Array ? { $bytes: [...value] } : value))

export const decode = (file: Uint8Array): StoredParties =>
  JSON.parse(gunzipSync(file).toString(), (_, value) => value?.$bytes ? Uint8Array.from(value.$bytes) : value)
