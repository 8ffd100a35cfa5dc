/** Bundlers split code by module, so one import from the base would put a part of the engine before the first view. */
import { build } from "esbuild"
import { assert, it } from "vitest"

const engine = new RegExp(`^src/(?:${
  [
    "layers/(?:consensus/(?:election|raft)|hosting|peer/(?:engine|ticking|journal))/",
    "layers/clients/(?!sessions/PageStore)",
    "core/(?:election/bully|host/sequencer|sync)/",
    "core/replication/ColdStart"
  ].join("|")
})`)

/** The imports that lead from outside the engine into it. */
const importsOfEngine = async (entry: string) => {
  const { metafile } = await build({
    entryPoints: [`src/${entry}.ts`],
    bundle: true,
    format: "esm",
    packages: "external",
    metafile: true,
    write: false
  })
  return Object.entries(metafile.inputs).filter(([file]) => !engine.test(file))
    .flatMap(([file, { imports }]) => imports.flatMap(({ path }) => engine.test(path) ? `${file} imports ${path}` : []))
}

it.each(["worker/ownTick", "showcase/worker/builtInTick"])(
  "the Worker %s leaves the engine to be loaded later",
  async (entry) => {
    assert.deepEqual(await importsOfEngine(entry), [])
  }
)

it("a Worker that the user bundles includes the engine", async () => {
  assert.isNotEmpty(await importsOfEngine("worker/runNode"))
})
