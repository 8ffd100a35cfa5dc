/** Support for optional dependencies, which users install themselves. */

/** Whether an import, or the `require` that a bundle makes of it, failed because the named package is not installed. */
export const isMissing = (error: unknown, name: string): boolean =>
  error instanceof Error && "code" in error && /^(?:ERR_)?MODULE_NOT_FOUND$/.test(String(error.code))
  && error.message.includes(`'${name}'`)
