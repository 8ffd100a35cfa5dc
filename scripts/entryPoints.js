/** @typedef {string | { readonly default: string, readonly require?: string }} Target a value in `exports` of package.json */

/**
 * The ES module of an entry point. Some also have a CommonJS copy.
 * @param {Target} target
 */
export const moduleOf = (target) => typeof target === "string" ? target : target.default

/**
 * Modules that other programs name by their path in dist, and the modules that they re-export. Users' configurations name
 * the index files. The command of any release builds a project's site from the last four.
 * @type {Readonly<Record<string, string>>}
 */
export const forwarded = {
  "attach/index": "server/attach/index",
  "boardgame/index": "browser/boardgame/index",
  "client/index": "browser/client/index",
  "postgres/index": "server/postgres/index",
  "react/index": "browser/react/index",
  "simulation/index": "tools/simulation/index",
  "testing/index": "tools/transportkit/index",
  "testkit/index": "tools/testkit/index",
  "vite/index": "tools/vite/index",
  "worker/index": "browser/worker/index",
  "web/shell/main": "browser/web/shell/main",
  "worker/ownCommitted": "browser/worker/ownCommitted",
  "worker/ownTick": "browser/worker/ownTick",
  "worker/tickEngine": "browser/worker/tickEngine"
}

/** The text of a forwarding module, which also serves as its declarations. @param {string} path a key of `forwarded` */
export const forwarderOf = (path) =>
  `export * from "${"../".repeat(path.split("/").length - 1)}${forwarded[path]}.js"\n`
