/** Only the compiler reads this: the private view's type reaches `trackPrivate`, frames, hooks and scenes. */
import { connect } from "../../../src/browser/client/index.ts"
import { useFrame } from "../../../src/browser/react/index.ts"
import { defineScene } from "../../../src/browser/scene/Scene.ts"
import { lanes } from "./game.ts"

// @ts-expect-error A thing has no z.
const room = await connect({ game: lanes, trackPrivate: ({ things }) => ({ first: [things[0]!.z] }) })

// @ts-expect-error The private view has no rocks.
export const useRocks = (): void => useFrame(room, ({ privateView }) => privateView?.rocks)

defineScene({
  game: lanes,
  trackPrivate: ({ things }) => ({ first: [things[0]!.x] }),
  // @ts-expect-error The private view has no rocks.
  mount: () => ({ update: ({ privateView }) => privateView?.rocks, destroy: () => {} })
})
