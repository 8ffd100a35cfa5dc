import assert from "node:assert/strict"
import { execFile } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"
import { onTestFinished, test } from "vitest"

const codeCache = new URL("../../program/codeCache.js", import.meta.url).href

/** A bundle that prints a word, and a chunk that requires it back. `start` returns what they print. */
const project = () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-cache-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const [bundle, cache] = [join(directory, "bundle.cjs"), join(directory, "cache", "code.bin")]
  const build = (word: string) => writeFileSync(bundle, `exports.word = "${word}"; require("./chunk.cjs")`)
  writeFileSync(join(directory, "chunk.cjs"), `console.log(require("./bundle.cjs").word)`)
  build("one")
  const start = async (cacheFile = cache): Promise<string> => {
    const script = `const { runCached } = await import(${JSON.stringify(codeCache)})
      globalThis.setTimeout = (store, _, stages) => ({ unref: () => store(stages) })
      runCached(...process.argv.slice(1))`
    const args = ["--input-type=module", "-e", script, bundle, cacheFile]
    return (await promisify(execFile)(process.execPath, args)).stdout.trim()
  }
  return { build, bundle, cache, start }
}

test("a bundle's code is cached once, and again after a rebuild of the same length", async () => {
  const { build, cache, start } = project()
  assert.equal(await start(), "one")
  const { ino } = statSync(cache)
  const first = readFileSync(cache)
  assert.deepEqual([await start(), statSync(cache).ino, readFileSync(cache)], ["one", ino, first])
  build("two")
  assert.equal(await start(), "two")
  assert.notDeepEqual(readFileSync(cache), first)
})

test("a damaged or unwritable cache does not stop the bundle", async () => {
  const { bundle, cache, start } = project()
  await start()
  const damaged = readFileSync(cache).fill(7, 100)
  writeFileSync(cache, damaged)
  assert.equal(await start(), "one")
  assert.notDeepEqual(readFileSync(cache), damaged)
  assert.equal(await start(join(bundle, "code.bin")), "one")
})

test("a bundle's top level, which runs once, is not compiled to machine code", async () => {
  const { bundle, cache } = project()
  writeFileSync(bundle, "for (let i = 0; i < 20; i++) exports.n = Math.abs(i)\n".repeat(5_000))
  const script = `import ${JSON.stringify(new URL("v8.js", codeCache).href)}
    import { runCached } from ${JSON.stringify(codeCache)}
    import { getHeapSpaceStatistics } from "node:v8"
    runCached(...process.argv.slice(1))
    console.log(String(getHeapSpaceStatistics().find((one) => one.space_name === "code_large_object_space").space_used_size))`
  const { stderr, stdout } = await promisify(execFile)(process.execPath, [
    "--input-type=module",
    "-e",
    script,
    bundle,
    cache
  ])
  assert.equal(stderr, "")
  assert.ok(Number.parseInt(stdout) < 500_000, `${stdout.trim()} bytes of machine code`)
})

test("a run that ends at once leaves a cache, which a longer run completes", async () => {
  const { bundle, cache, start } = project()
  const script = `import { runCached } from ${JSON.stringify(codeCache)}\nrunCached(...process.argv.slice(1))`
  const startBriefly = () => promisify(execFile)(process.execPath, ["--input-type=module", "-e", script, bundle, cache])
  await startBriefly()
  const { ino } = statSync(cache)
  const first = readFileSync(cache)
  await startBriefly()
  assert.equal(statSync(cache).ino, ino)
  await start()
  assert.notDeepEqual(readFileSync(cache), first)
})
