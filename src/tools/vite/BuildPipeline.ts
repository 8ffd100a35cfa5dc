/** Runs the project's `vite build`, with one module as its entry in place of the app. Nothing is written. */
import { join } from "node:path"
import type * as Vite from "vite"
import { defineOf, type Role } from "./Constants.ts"

/** The part of Vite's module that compiling needs. */
export type Bundler = Pick<typeof Vite, "build" | "loadConfigFromFile" | "mergeConfig">

export interface Job {
  readonly role: Role
  readonly plugins: ReadonlyArray<Vite.Plugin>
  readonly build: Vite.BuildOptions
}

/** The directory to which a chunk's source map is relative. It is not the app's, because a plugin may empty it. */
export const outDirOf = ({ root }: Vite.ResolvedConfig): string => join(root, "node_modules", ".hostless", "out")

/** Plugins that would build or check the whole app again. */
const appPlugins = /^(?:hostless(?::|$)|vite:legacy|vite-plugin-(?:checker|sveltekit-compile)$)/

export const appliesTo = (role: Role) => ({ name }: Vite.Plugin): boolean =>
  !appPlugins.test(name) && !(role === "server" && /node-polyfills/.test(name))

/** A view of an object in which some members differ. */
export const overriding = <A extends object>(object: A, members: object): A =>
  Object.create(object, Object.getOwnPropertyDescriptors(members))

/** The package conditions that the project has added for its page, which the rules get too. */
export const ownConditionsOf = ({ resolve }: Vite.ResolvedConfig, role: Role): ReadonlyArray<string> =>
  role === "rules"
    ? resolve.conditions.filter((name) => !/^(?:browser|module|development\|production)$/.test(name))
    : []

export const conditionsOf = (config: Vite.ResolvedConfig, role: Role): Array<string> => [
  ...config.ssr.resolve?.conditions ?? ["module", "node", "development|production"],
  ...ownConditionsOf(config, role)
]

/** Node loads packages itself, except those that the config lists. Ours are named because Vite bundles linked packages. */
export const packagesOf = ({ ssr: { noExternal = [] } }: Vite.ResolvedConfig): Vite.SSROptions => ({
  external: ["hostless", "effect"],
  noExternal: noExternal === true ? [] : noExternal
})

const flatten = async (option: unknown): Promise<Array<Vite.Plugin>> => {
  const value = await option
  return Array.isArray(value) ? (await Promise.all(value.map(flatten))).flat() : value ? [value as Vite.Plugin] : []
}

/** Other entries, such as a service worker, would become part of the module. */
const withoutEntries = (hook: NonNullable<Vite.Plugin["buildStart"]>): Vite.Plugin["buildStart"] => {
  const { handler, ...rest } = typeof hook === "function" ? { handler: hook } : hook
  return {
    ...rest,
    handler(options) {
      const emitFile: typeof this.emitFile = (file) =>
        this.emitFile(file.type === "chunk" ? { type: "asset", source: "" } : file)
      return handler.call(overriding(this, { emitFile }), options)
    }
  }
}

/** Leaves out the hooks that arrange, write or publish the app's files. The rules get the page's plugins. */
const adapt = async (option: unknown, role: Role): Promise<Array<Vite.Plugin>> =>
  (await flatten(option)).filter(appliesTo(role)).map((plugin) => {
    const { applyToEnvironment, buildStart, name } = plugin
    const applies = async (environment: Vite.Environment): Promise<boolean | Array<Vite.Plugin>> => {
      const page = { name: "client", config: overriding(environment.config, { consumer: "client" }) }
      const isPage = role === "rules" && !name.startsWith("vite:")
      const applied = await applyToEnvironment!.call(plugin, isPage ? overriding(environment, page) : environment)
      return typeof applied === "object" ? adapt(applied, role) : Boolean(applied)
    }
    return Object.assign(Object.create(Object.getPrototypeOf(plugin)), plugin, {
      outputOptions: undefined,
      generateBundle: undefined,
      writeBundle: undefined,
      closeBundle: undefined,
      buildStart: buildStart && withoutEntries(buildStart),
      applyToEnvironment: applyToEnvironment && applies
    })
  })

/** It comes last, so the config and its plugins choose everything else as they do for the page. */
const retargeting = (app: Vite.ResolvedConfig, { build, role }: Job): Vite.Plugin => ({
  name: "hostless:entry",
  enforce: "post",
  config: {
    order: "post",
    handler: async (config) => {
      const { assetsDir, assetsInlineLimit, commonjsOptions, dynamicImportVarsOptions, rollupOptions } = config.build ??
        {}
      const kept = Object.entries({ assetsDir, assetsInlineLimit, commonjsOptions, dynamicImportVarsOptions })
      config.define = defineOf(app, role)
      config.ssr = { ...packagesOf(app), resolve: { conditions: conditionsOf(app, role) } }
      config.environments = { ...config.environments, client: {}, ssr: {} }
      config.build = {
        ...Object.fromEntries(kept.filter(([, value]) => value !== undefined)),
        ...build,
        write: false,
        modulePreload: false,
        outDir: outDirOf(app),
        rollupOptions: { ...build.rollupOptions, plugins: await adapt(rollupOptions?.plugins, role) }
      }
    }
  },
  // Some frameworks refuse to run without a config file.
  configResolved: { order: "pre", handler: (config) => void Object.assign(config, { configFile: app.configFile }) },
  options: { order: "post", handler: (options) => ({ ...options, input: build.rollupOptions!.input! }) }
})

export const entryOf = (result: unknown): Vite.Rollup.OutputChunk => (result as Vite.Rollup.RollupOutput).output[0]

/** The config file is evaluated again, because the plugins of `app` may be in the middle of another build. */
export const run = async (vite: Bundler, app: Vite.ResolvedConfig, job: Job): Promise<Vite.Rollup.OutputChunk> => {
  const { configFile, inlineConfig: { plugins: inline, ...given }, mode, root } = app
  const env = { command: "build", mode, isSsrBuild: false, isPreview: false } as const
  const loaded = configFile === undefined
    ? null
    : await vite.loadConfigFromFile(env, configFile, root, "silent", undefined, given.configLoader)
  // Plugins that were passed to Vite's API cannot be created again, and must keep the app's config.
  const shared = (await adapt(inline, job.role)).map((plugin) => Object.assign(plugin, { configResolved: undefined }))
  return entryOf(
    await vite.build({
      ...vite.mergeConfig(loaded?.config ?? {}, given),
      configFile: false,
      logLevel: "silent",
      root,
      mode,
      plugins: [await adapt(loaded?.config.plugins, job.role), shared, ...job.plugins, retargeting(app, job)]
    })
  )
}
