/** Records which files of a build have a hash in their names, so that a server can let browsers keep them. */
import type * as Vite from "vite"
import * as HashedNames from "../../layers/http/assets/HashedNames.ts"

type Output = Vite.Rollup.OutputAsset | Vite.Rollup.OutputChunk

const isHashed = (file: Output, { assetFileNames }: Vite.Rollup.NormalizedOutputOptions): boolean => {
  // The preliminary name has a placeholder where the hash is.
  if (file.type === "chunk") return (file.preliminaryFileName ?? file.fileName) !== file.fileName
  // An asset without a name of its own was emitted under a fixed path.
  if ((file.names?.[0] ?? file.name) === undefined) return false
  const asset = file as Vite.Rollup.PreRenderedAsset
  return /\[hash[:\]]/.test(typeof assetFileNames === "string" ? assetFileNames : assetFileNames(asset))
}

export interface Recorder {
  /** Vite bundles Workers apart, and adds their files to the app under fixed paths. */
  readonly ofWorkers: () => Array<Vite.Plugin>
  readonly write: (options: Vite.Rollup.NormalizedOutputOptions, bundle: Vite.Rollup.OutputBundle) => void
}

export const recorder = (): Recorder => {
  const inWorkers = new Set<string>()
  return {
    ofWorkers: () => [{
      name: "hostless:hashed-names",
      generateBundle: (options, bundle) => {
        for (const file of Object.values(bundle)) if (isHashed(file, options)) inWorkers.add(file.fileName)
      }
    }],
    write: (options, bundle) => {
      const files = Object.values(bundle)
      // Only an app with a page can be served.
      if (options.dir === undefined || !files.some(({ fileName }) => fileName.endsWith(".html"))) return
      const hashed = files.filter((file) => inWorkers.has(file.fileName) || isHashed(file, options))
      HashedNames.write(options.dir, hashed.map(({ fileName }) => fileName))
    }
  }
}
