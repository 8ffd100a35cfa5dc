/** A card game from `define`, and the `cards` template as its next version with the documented migration. */
import { fileURLToPath } from "node:url"
import type { ContextGame } from "../../../src/entries/games.ts"
import { rulesIn, template } from "../../setup/templates.ts"

const at = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url))

export const oldCards = await rulesIn(at("test/games/form/cardsVersion1"))

export const newCards = await template(
  "cards",
  (source) =>
    `import { migrations } from ${JSON.stringify(at("docs/fragments/cards-migration.ts"))}\n` +
    source.replace(`"my-game"`, `"${oldCards.name}"`).replace("version: 1,", "version: 2, migrations,")
) as ContextGame
