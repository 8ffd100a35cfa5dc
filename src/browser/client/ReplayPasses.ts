/**
 * The passes with which a player without an account proves a seat in a replay. The tab's own come first, because two tabs of one
 * browser may have played against each other. The browser's outlast the tab.
 */
import { passesMax } from "../../protocol/Limits.ts"
import { type StorageLike, TabStore } from "./TabStore.ts"

const prefix = "hostless"
const name = "replay-passes"

const storesOf = (storage: StorageLike | undefined): ReadonlyArray<TabStore> => {
  if (storage !== undefined) return [new TabStore(prefix, storage)]
  // Reading `localStorage` throws where it is disabled, which `TabStore` expects only of its methods.
  const ofBrowser: StorageLike = {
    getItem: (key) => window.localStorage.getItem(key),
    setItem: (key, value) => window.localStorage.setItem(key, value)
  }
  return [new TabStore(prefix), new TabStore(prefix, ofBrowser)]
}

const passesIn = (store: TabStore): ReadonlyArray<string> => store.read(name)?.match(/[0-9a-f]{32}/g) ?? []

const newest = (passes: ReadonlyArray<string>): ReadonlyArray<string> => [...new Set(passes)].slice(0, passesMax)

export const keepPass = (storage: StorageLike | undefined, pass: string): void => {
  for (const store of storesOf(storage)) store.write(name, newest([pass, ...passesIn(store)]).join(" "))
}

export const keptPasses = (storage: StorageLike | undefined): ReadonlyArray<string> =>
  newest(storesOf(storage).flatMap(passesIn))
