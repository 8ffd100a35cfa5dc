import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import * as Html from "../../src/layers/http/assets/Html.ts"
import * as Preview from "../../src/programs/make/site/Preview.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { temporaryDirectory } from "../journeys/process/nodes.ts"

const built = (html: string, given: Preview.Given = {}, files: Record<string, string> = {}) => {
  const [project, site] = [temporaryDirectory(), temporaryDirectory()]
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text)
  writeFileSync(join(site, "index.html"), html)
  Preview.write(site, Preview.of({ ...Gather, name: "coin-rush" }, given, project, ""))
  return (name = "index.html") => readFileSync(join(site, name), "utf8")
}

describe("a site's preview", () => {
  it("takes the title, description, icon and picture from the project", () => {
    const files = { "package.json": `{ "description": "Grab \\"$&\\" <coins>" }`, "icon.png": "i", "picture.jpg": "p" }
    const read = built(
      "<head></head><body><svg><title>A coin</title></svg>",
      { url: "https://my.example/coins" },
      files
    )
    assert.include(read(), "<title>Coin rush</title>")
    assert.include(read(), "<title>A coin</title>")
    assert.include(read(), `<meta property="og:description" content="Grab &#34;$&#38;&#34; &#60;coins&#62;">`)
    assert.include(read(), `<meta property="og:image" content="https://my.example/coins/game-picture.jpg">`)
    assert.deepEqual([read("game-icon.png"), read("game-picture.jpg")], ["i", "p"])
    assert.deepInclude(JSON.parse(read("manifest.webmanifest")), {
      name: "Coin rush",
      description: `Grab "$&" <coins>`
    })
  })

  it("keeps an app's own tags, unless an option replaces them", () => {
    const html =
      `<head><title>Cat &amp; Mouse</title><meta content='Run!' name=description><link rel="manifest" href="m"></head>`
    const [kept, replaced] = [built(html)(), built(html, { title: "Dog", description: "Sit!" })()]
    for (const part of [`og:title" content="Cat &#38; Mouse"`, `og:description" content="Run!"`]) {
      assert.include(kept, part)
    }
    for (const tag of [/<title>/g, /name="?description/g, /rel="manifest"/g]) assert.lengthOf(kept.match(tag)!, 1)
    assert.notMatch(replaced, /Mouse|Run!/)
  })

  it.each([
    ["<title>Caf&eacute; &ndash; it&#x27;s on &#128512;</title>", "Café – it's on 😀"],
    ["<title>&amp;lt; &copy 2 &constructor;</title>", "&lt; © 2 &constructor;"],
    ["<!-- <title>Old</title> --><TITLE lang='a>b'>\n New\n game </TITLE >", "New game"],
    [`<script>"<title>Code</title><body>"</script><title>Real</title>`, "Real"],
    ["<title></title>", "Coin rush"],
    ["<svg><title>A coin</title></svg>", "Coin rush"]
  ])("reads the title of %j as a browser does", (html, title) => {
    const read = built(html)
    assert.strictEqual(JSON.parse(read("manifest.webmanifest")).name, title)
    assert.deepEqual(Html.elementsOf(read()).filter(({ tagName }) => tagName === "title").map(Html.textOf), [title])
    assert.notMatch(read(), /[^\n -~]/, "the page declares no charset")
  })

  it.each([
    [`<meta content="1 > 0 &hellip;" name = "Description">`, "1 > 0 …"],
    [`<meta data-content="no" name=description content=Run!>`, "Run!"],
    [`<!-- <meta name="description" content="Old"><link rel="manifest" href="m"> -->`, undefined]
  ])("reads the description of %j as a browser does", (html, description) => {
    assert.strictEqual(JSON.parse(built(html)("manifest.webmanifest")).description, description)
  })

  it("replaces an app's own picture only for --picture", () => {
    const html = `<head><meta property="og:image" content="https://cdn.example/own.png"></head>`
    const picture = join(temporaryDirectory(), "new.png")
    writeFileSync(picture, "p")
    const picturesIn = (page: string) => Array.from(page.matchAll(/og:image" content="(.*?)"/g), ([, url]) => url)
    assert.deepEqual(picturesIn(built(html, {}, { "picture.png": "p" })()), ["https://cdn.example/own.png"])
    assert.deepEqual(picturesIn(built(html, { picture })()), ["./game-picture.png"])
  })

  it.each([
    [{ title: " " }, /--title/],
    [{ icon: "missing.png" }, /--icon: there is no file/],
    [{ picture: "package.json" }, /--picture takes a PNG/],
    [{ url: "my.example" }, /--url takes/]
  ])("refuses %j", (given, message) => assert.throws(() => Preview.check(given), message))
})
