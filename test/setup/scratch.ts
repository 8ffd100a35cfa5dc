/**
 * Creates a directory for build output shared by a run's test files. It is inside the project, so that packages
 * resolve.
 */
import { mkdtempSync, rmSync } from "node:fs"
import { fileURLToPath } from "node:url"
import type { TestProject } from "vitest/node"

declare module "vitest" {
  export interface ProvidedContext {
    scratch: string
  }
}

export default function setup(project: TestProject): () => void {
  const directory = mkdtempSync(fileURLToPath(new URL("../../node_modules/.test-", import.meta.url)))
  project.provide("scratch", directory)
  return () => rmSync(directory, { recursive: true, force: true })
}
