/**
 * Builds an OCI image with umoci, without a container engine. It holds only Node, its shared libraries and the program.
 */
import { createHash } from "node:crypto"
import { chmodSync, cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { readJson, run } from "./commands.js"

/** The user id that distroless images use. */
const user = 65_532
const second = 1e9

/** @param {string} files @param {string} program @param {string} node */
const writeRoot = (files, program, node) => {
  const libraries = run("ldd", node).match(/\/\S+/g) ?? []
  const licences = ["libc6", "libstdc++6"].map((name) => `/usr/share/doc/${name}/copyright`).filter(existsSync)
  for (const path of [...libraries, ...licences]) cpSync(path, join(files, path), { dereference: true })
  cpSync(node, join(files, "usr/bin/node"), { dereference: true })
  cpSync(program, join(files, "opt/hostless"), { recursive: true })
  for (const name of ["etc", "data", "tmp"]) mkdirSync(join(files, name))
  // Writable by any user that the image is run as. The program restricts the directories that it creates there.
  for (const name of ["data", "tmp"]) chmodSync(join(files, name), 0o1777)
  writeFileSync(join(files, "usr/bin/hostless"), `#!/usr/bin/node\nimport("/opt/hostless/hostless.js")\n`, {
    mode: 0o755
  })
  writeFileSync(join(files, "etc/passwd"), `hostless:x:${user}:${user}::/data:\n`)
  writeFileSync(join(files, "etc/group"), `hostless:x:${user}:\n`)
  writeFileSync(join(files, "etc/nsswitch.conf"), "hosts: files dns\n")
}

/** @param {{ digest: string }} blob */
const pathOf = ({ digest }) => `blobs/${digest.replace(":", "/")}`

/**
 * Sets the image's configuration, and adds the manifest.json that `docker load` reads. umoci cannot write `Healthcheck`, which
 * the OCI specification only reserves.
 * @param {string} layout @param {string} tag @param {object} config
 */
const configure = (layout, tag, config) => {
  /** @param {{ digest: string }} blob @param {object} changes */
  const changed = (blob, changes) => {
    const bytes = Buffer.from(JSON.stringify({ ...readJson(layout, pathOf(blob)), ...changes }))
    const next = { ...blob, digest: `sha256:${createHash("sha256").update(bytes).digest("hex")}`, size: bytes.length }
    writeFileSync(join(layout, pathOf(next)), bytes)
    return next
  }
  const index = readJson(layout, "index.json")
  const manifest = readJson(layout, pathOf(index.manifests[0]))
  const configured = changed(manifest.config, { config })
  // containerd, and so Kubernetes and newer Docker, names an imported image by this annotation.
  const annotations = { ...index.manifests[0].annotations, "io.containerd.image.name": `docker.io/library/${tag}` }
  index.manifests = [{ ...changed(index.manifests[0], { config: configured }), annotations }]
  writeFileSync(join(layout, "index.json"), JSON.stringify(index))
  run("umoci", "gc", "--layout", layout)
  const listed = { Config: pathOf(configured), RepoTags: [tag], Layers: manifest.layers.map(pathOf) }
  writeFileSync(join(layout, "manifest.json"), JSON.stringify([listed]))
}

/** @param {string} program its directory @param {string} file @param {{ node: string, scratch: string }} tools */
export const writeImage = (program, file, { node, scratch }) => {
  if (process.platform !== "linux") {
    throw new Error("The image includes this machine's shared libraries, so it must be built on Linux.")
  }
  const { description, license, version } = readJson("program/package.json")
  const layout = join(scratch, "image")
  const bundle = join(scratch, "bundle")
  const tag = "hostless:latest"
  const image = `--image=${layout}:${tag}`
  run("umoci", "init", "--layout", layout)
  run("umoci", "new", image)
  run("umoci", "unpack", "--rootless", image, bundle)
  writeRoot(join(bundle, "rootfs"), program, node)
  run("umoci", "repack", image, bundle)
  const labels = Object.entries({ title: "hostless", description, version, licenses: license })
  configure(layout, tag, {
    User: `${user}:${user}`,
    Env: ["PATH=/usr/bin", "HOME=/data"],
    WorkingDir: "/data",
    Volumes: { "/data": {} },
    Entrypoint: ["/usr/bin/hostless"],
    Cmd: ["play", "gather", "--headless", "--share"],
    ExposedPorts: { "8080/tcp": {}, "43234/tcp": {}, "50010/udp": {}, "50020/udp": {} },
    Healthcheck: {
      Test: ["CMD", "/usr/bin/hostless", "status", "--alive"],
      Interval: 30 * second,
      Timeout: 15 * second,
      Retries: 2
    },
    Labels: Object.fromEntries(labels.map(([name, value]) => [`org.opencontainers.image.${name}`, value]))
  })
  run("tar", "--create", "--file", file, "--directory", layout, "oci-layout", "index.json", "manifest.json", "blobs")
}
