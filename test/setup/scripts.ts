import { execFile } from "node:child_process"

/** Runs a script of package.json. Resolves to the output of a run that has failed, or else to nothing. */
export const failuresOf = (script: string, ...args: ReadonlyArray<string | number>): Promise<string> =>
  new Promise((resolve) =>
    execFile(
      "npm",
      ["run", "--silent", script, "--", ...args.map(String)],
      (error, stdout) => resolve(error === null ? "" : stdout + error.message)
    )
  )
