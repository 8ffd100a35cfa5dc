/** Which of a project's files the Vite plugin keeps from the dev server's visitors, and which it reports as hashed. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { build } from "vite"
import { expect, test } from "vitest"
import { hostless } from "../../../dist/tools/vite/index.js"
import { devProject, rules } from "./devProject.ts"
import { eventually, Lan, temporaryDirectory } from "./nodes.ts"

const write = (root: string, files: Readonly<Record<string, string>>): void => {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
}

const filesIn = (directory: string): Array<string> =>
  readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => join(parentPath, name).slice(directory.length + 1))

test("the dev server serves no token, data directory or recording, even if it is created later", async () => {
  const { project, url } = await devProject({ "game.ts": rules() })
  const secrets = {
    "token.txt": "hush",
    "config/backend-token": "hush",
    "server.env.local": "hush",
    "bug.hostless-recording": "hush",
    "match.json": "{\"hostlessRoom\":1,\"snapshot\":\"hush\"}",
    "public/rooms.backup": "{\"hostlessBackup\":1,\"game\":\"hush\"}"
  }
  const assets = { "data/level.json": "{}", "tokens.ts": "export {}", "token.svg": "<svg/>", "public/tokens.txt": "a" }
  write(project, { ...secrets, ...assets })
  const lan = new Lan()
  for (const [option, name] of [["--storage", "saved"], ["--election", "other"]] as const) {
    const server = await lan.start({
      command: ["serve", "--game", "gather", option, "raft", "--data-dir", join(project, name)]
    })
    await eventually(
      "its storage",
      async () => filesIn(join(project, name)).some((path) => path.endsWith(".sqlite")) || null
    )
    await server.kill()
  }
  const stored = ["saved", "other"].flatMap((name) => filesIn(join(project, name)).map((path) => `${name}/${path}`))
  expect(stored.filter((path) => path.endsWith(".sqlite"))).toHaveLength(2)

  for (const path of [...Object.keys(secrets), ...stored]) {
    const spellings = [
      path.replace(/^public\//, ""),
      `@fs${join(project, path)}`,
      `${path}?raw`,
      `${path}?import&inline`
    ]
    for (const spelling of spellings) expect((await fetch(url + spelling)).status, spelling).toBe(403)
  }
  for (const path of Object.keys(secrets)) {
    const asModule = await (await fetch(`${url}@id/${join(project, path)}?import&raw`)).text()
    expect(asModule, path).not.toContain("hush")
  }
  for (const path of Object.keys(assets)) {
    expect((await fetch(url + path.replace(/^public\//, ""))).status, path).toBe(200)
  }
})

test.each([
  ["Vite's own names", {}, [/index-.*\.js/, /worker-.*\.js/, /hero-.*\.png/, /map-.*\.bin/]],
  [
    "names without a hash",
    { entryFileNames: "assets/[name]-original.js", assetFileNames: "assets/[name]-original[extname]" },
    [/worker-.*\.js/, /map-.*\.bin/]
  ]
])("a build with %s lists the files that have a hash", async (_, output, expected) => {
  const root = temporaryDirectory()
  write(root, {
    "game.ts": "",
    "index.html": "<img src=\"./hero.png\"><script type=\"module\" src=\"./main.js\"></script>",
    "main.js": "new Worker(new URL(\"./worker.js\", import.meta.url), { type: \"module\" })",
    "worker.js": "import map from \"./map.bin?url\"\npostMessage(map)",
    "hero.png": "hero",
    "map.bin": "map",
    "public/assets/level-tutorial.json": "{}"
  })
  await build({
    root,
    logLevel: "silent",
    plugins: [hostless({ game: "game.ts" })],
    build: { assetsInlineLimit: 0, rollupOptions: { output } }
  })
  const listed: Array<string> = JSON.parse(readFileSync(join(root, "dist/.hostless-hashed.json"), "utf8"))
  expect(listed).toHaveLength(expected.length)
  expect(listed).toEqual(expect.arrayContaining(expected.map((name) => expect.stringMatching(name))))
  expect(filesIn(join(root, "dist"))).toEqual(expect.arrayContaining(listed))
})
