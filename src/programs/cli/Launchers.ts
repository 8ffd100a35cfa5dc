/**
 * npm runs a command through `sh -c`, and forwards SIGTERM only to that shell. dash then dies without passing it on, and
 * would leave the program running. So the program watches the shells and package managers that wait for it. A launcher
 * that may have started it in the background is free to exit. This needs Linux's /proc.
 */
import { readFileSync, statSync } from "node:fs"
import { basename, isAbsolute } from "node:path"

export interface Launcher {
  readonly pid: number
  /** The process that it waits for: this one, or another launcher. */
  readonly child: number
  readonly isShell: boolean
}

const scriptBytesMax = 65_536

const statOf = (pid: number): { readonly parent: number; readonly group: number } => {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8")
  const [, parent, group] = stat.slice(stat.lastIndexOf(")") + 2).split(" ")
  return { parent: Number(parent), group: Number(group) }
}

/** Whether a script certainly waits for all its commands. One that includes other code, except `.env`, may not. */
export const waitsForCommands = (script: string): boolean => {
  const code = script.replace(
    /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<!\S)#.*/g,
    (text) => /^".*(?:\$\(|`)/s.test(text) ? text : "_"
  )
  return !/&|\b(?:nohup|setsid|coproc|eval)\b/.test(code.replace(/&&|[<>]&/g, "")) &&
    !/(?:^|[;&|({]|\b(?:then|else|do))\s*(?:\.|source)\s+(?!\S*\.env\b)/m.test(code)
}

/** The commands of a shell with these arguments, or null if they are unknown. */
const scriptOf = (pid: number, args: ReadonlyArray<string>): string | null => {
  const at = args.findIndex((arg, index) => !/^[-+]/.test(arg) && !/^[-+]\w*o$/i.test(args[index - 1] ?? ""))
  const operand = args[at]
  const flags = args.slice(0, at).filter((arg) => /^-\w/.test(arg)).join("")
  if (operand === undefined || /[is]/.test(flags)) return null
  if (flags.includes("c")) return operand
  const path = isAbsolute(operand) ? operand : `/proc/${pid}/cwd/${operand}`
  const file = statSync(path)
  return file.isFile() && file.size <= scriptBytesMax ? readFileSync(path, "utf8") : null
}

const launcherOf = (child: number): Launcher | null => {
  try {
    const { group, parent: pid } = statOf(child)
    if (statOf(pid).group !== group) return null
    const [command = "", ...args] = readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0").slice(0, -1)
    if (/^(?:a|ba|da|k|z)?sh$/.test(basename(command))) {
      const script = scriptOf(pid, args)
      return script !== null && waitsForCommands(script) ? { pid, child, isShell: true } : null
    }
    // npm replaces its command line with a title such as "npm start".
    const name = basename(command) === "node" ? basename(args[0] ?? "") : basename(command.split(" ")[0]!)
    return /^(?:p?np[mx]|yarn)(?:\.c?js)?$/.test(name) ? { pid, child, isShell: false } : null
  } catch {
    // An unknown parent is not watched.
    return null
  }
}

/** The launchers that wait for a process, nearest first. */
export const of = (pid: number): ReadonlyArray<Launcher> => {
  const launcher = launcherOf(pid)
  return launcher === null ? [] : [launcher, ...of(launcher.pid)]
}

/** Looks at the child, which gets a new parent even if the launcher remains as a zombie. */
export const hasEnded = ({ child, pid }: Launcher): boolean => {
  try {
    return statOf(child).parent !== pid
  } catch {
    // If the child has ended too, the next launcher in the chain shows it.
    return false
  }
}

/** The kernel kills a whole container when its first process ends, so there is no time to notice that. */
export const hideSignals = (launchers: ReadonlyArray<Launcher>): boolean =>
  launchers.at(-1)?.pid === 1 && launchers.some(({ isShell }) => isShell)
