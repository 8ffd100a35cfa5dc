/** Support for optional dependencies, which users install themselves. */

/** Whether an import failed because the named package is not installed. */
export const isMissing = (error: unknown, name: string): boolean =>
  error instanceof Error && "code" in error && error.code === "ERR_MODULE_NOT_FOUND"
  && error.message.includes(`'${name}'`)
