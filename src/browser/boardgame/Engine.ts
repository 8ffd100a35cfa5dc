/** boardgame.io's own engine. Its entry points are directories, which Node cannot import from an ES module. */
// @ts-expect-error The package has its declarations elsewhere.
import * as untyped from "boardgame.io/dist/cjs/internal.js"
import type * as Internal from "boardgame.io/dist/types/packages/internal.js"

export const engine: typeof Internal = untyped

export type ProcessedGame = ReturnType<typeof Internal.ProcessGameConfig>
export type BaseTransport = Internal.Transport
export type ClientOptions = ConstructorParameters<typeof Internal.Transport>[0]
