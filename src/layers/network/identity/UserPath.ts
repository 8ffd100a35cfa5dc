/** Paths as users write them in options and environment variables. */
import { existsSync } from "node:fs"
import { homedir } from "node:os"
import { join } from "node:path"

/**
 * Replaces a leading `~` with the home directory, as a shell does not after `=` or inside quotes. If the current
 * directory contains one that is really named `~`, paths are left alone, so that data stored there still opens.
 */
export const expandHome = (path: string): string =>
  /^~(?:$|[/\\])/.test(path) && !existsSync("~") ? join(homedir(), path.slice(1)) : path
