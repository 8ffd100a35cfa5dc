/** Recognises the errors of a promise or timer that a game's rules have started, by the files in their stack. */
import { pathToFileURL } from "node:url"

/** On the process, because the loader and the node are in different bundles. */
const key = Symbol.for("hostless/RuleFiles")

/** Paths, and the same as URLs. */
export const ruleFiles = (): ReadonlyArray<string> => Reflect.get(process, key) ?? []

export const addRuleFiles = (paths: ReadonlyArray<string>): void =>
  void Reflect.set(process, key, [
    ...new Set([...ruleFiles(), ...paths, ...paths.map((path) => pathToFileURL(path).href)])
  ])

export const isFromRules = (thrown: unknown): boolean => {
  const frames = thrown instanceof Error ? String(thrown.stack).match(/^ +at .*/gm) ?? [] : []
  return frames.some((frame) => ruleFiles().some((file) => frame.includes(file)))
}
