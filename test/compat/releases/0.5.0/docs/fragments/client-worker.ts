import type { AnyGame } from "hostless/games"

declare const game: AnyGame

import { runNode } from "hostless/worker"

runNode(game)
