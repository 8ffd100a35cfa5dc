/** The translations of the page's text. */
import { assert, describe, it } from "vitest"
import { english } from "../../../src/showcase/page/words/English.ts"
import { german } from "../../../src/showcase/page/words/German.ts"
import { spanish } from "../../../src/showcase/page/words/Spanish.ts"
import { listed, wordsOf } from "../../../src/showcase/page/words/words.ts"

type Text = string | ((...given: ReadonlyArray<never>) => string) | { readonly [name: string]: Text }

/** Each text with its path. */
const texts = (text: Text, path = ""): ReadonlyArray<readonly [path: string, text: Exclude<Text, object> | Function]> =>
  typeof text === "object"
    ? Object.entries(text).flatMap(([name, inner]) => texts(inner, `${path}.${name}`))
    : [[path, text]]

/** Placeholder arguments. Each one that appears in the English text must appear in the translation. */
const given = ["Xaver", "Yrsa", "Zoya"]
const say = (text: string | Function): string =>
  typeof text === "string" ? text : text(...(given as ReadonlyArray<string> as ReadonlyArray<never>)) as string

describe("the page's words", () => {
  for (const [name, language] of Object.entries({ german, spanish })) {
    it(`in ${name} cover every English text and its arguments`, () => {
      const others = new Map(texts(language as unknown as Text))
      for (const [path, text] of texts(english as unknown as Text)) {
        if (path === ".host.unanswered") continue
        const [ours, theirs] = [say(text), say(others.get(path)!)]
        assert.notStrictEqual(theirs.trim(), "", path)
        for (const one of given) {
          assert.strictEqual(theirs.includes(one), ours.includes(one), `${path}: "${theirs}" for "${ours}"`)
        }
      }
    })
  }

  it("use the first supported language", () => {
    assert.strictEqual(wordsOf(["fr-FR", "de-AT", "en"]), german)
    assert.strictEqual(wordsOf(["es-419"]), spanish)
    assert.strictEqual(wordsOf(["constructor", "fr"]), english)
    assert.strictEqual(wordsOf([]), english)
  })

  it("list names as a sentence", () => {
    assert.deepEqual([listed([]), listed(["Ada"]), listed(["Ada", "Bo"])], ["", "Ada", "Ada and Bo"])
    assert.strictEqual(listed(["Ada", "Bo", "Cleo"]), "Ada, Bo and Cleo")
  })
})
