/** Loads a game's rules from the node, so that a scene without them still gets binary views. */
import type { AnyGame } from "../../../games/Game.ts"
import { isGame } from "../../../games/Given.ts"
import { beside } from "../net/Place.ts"

interface Offer {
  readonly path?: string
  readonly problem?: string
}

const checkEveryMs = 2_000

const offerOf = async (ask: () => Promise<Response>): Promise<Offer> =>
  (await (await ask()).json() as { readonly rules?: Offer | null }).rules ?? {}

const importRules = async (name: string, path: string): Promise<AnyGame> => {
  const module = await import(/* @vite-ignore */ beside(path).href) as Record<string, AnyGame | undefined>
  const game = [module["default"], ...Object.values(module)]
    .find((one) => one?.name === name && isGame(one))
  if (game === undefined) throw new Error(`The module does not export the game "${name}".`)
  if (game.ahead ?? game.predict ?? game.predictPrivate) await game.prepare?.()
  return game
}

/** A module cannot be unloaded, and views decoded with outdated rules would be wrong. */
const reloadOnChange = (ask: () => Promise<Response>, loaded: string, reload: () => void): void => {
  const again = (): void => reloadOnChange(ask, loaded, reload)
  setTimeout(() => offerOf(ask).then(({ path }) => path === loaded ? again() : reload(), again), checkEveryMs)
}

/** Calls `use` with the rules if the node serves them. If they cannot be loaded, it logs the reason instead. */
export const loadRules = async (
  name: string,
  ask: () => Promise<Response>,
  use: (rules: AnyGame) => void,
  reload: () => void
): Promise<void> => {
  try {
    const { path, problem } = await offerOf(ask)
    if (problem !== undefined) throw new Error(problem)
    if (path === undefined) return
    use(await importRules(name, path))
    reloadOnChange(ask, path, reload)
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    console.warn(`hostless: the page cannot use the rules of "${name}", so views arrive as MessagePack. ${reason}`)
  }
}
