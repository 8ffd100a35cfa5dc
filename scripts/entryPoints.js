/** @typedef {string | { readonly default: string, readonly require?: string }} Target a value in `exports` of package.json */

/**
 * The ES module of an entry point. Some also have a CommonJS copy.
 * @param {Target} target
 */
export const moduleOf = (target) => typeof target === "string" ? target : target.default
