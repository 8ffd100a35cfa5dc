/** A project that has installed the packed package, and holds the docs' examples. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { complete, quietly, root } from "./commands.ts"

export const examples = join(root, "docs", "examples")

/** The packages that a docs page tells users to install. */
const installLine = (page: string): ReadonlyArray<string> => {
  const text = readFileSync(join(root, "docs", page), "utf8")
  return /^npm install (.+)$/m.exec(text)![1]!.split(" ")
}

/** Follows a docs page, using the packed package instead of the published one. */
export const install = async (project: string, page: string): Promise<void> => {
  const packages = installLine(page).map((name) =>
    /^(?:hostless$|git\+|.*hostless.*\.tgz$)/.test(name) ? "../hostless.tgz" : name
  )
  await complete(project, "npm", ...quietly, ...packages)
}

/** Creates a project with the packed package and the examples in an empty directory. */
export const makeProject = async (directory: string, tarball: string): Promise<string> => {
  copyFileSync(tarball, join(directory, "hostless.tgz"))
  const project = join(directory, "project")
  mkdirSync(project)
  await install(project, "effect.md")
  await complete(project, "npm", "pkg", "set", "type=module")
  // A directory is a project of its own.
  for (const { name } of readdirSync(examples, { withFileTypes: true }).filter((one) => one.isFile())) {
    copyFileSync(join(examples, name), join(project, name))
  }
  copyFileSync(fileURLToPath(new URL("inferred.ts", import.meta.url)), join(project, "inferred.ts"))
  return project
}

/** Compiles the project's TypeScript against the package's types. */
export const compile = async (project: string): Promise<void> => {
  // Effect's types need those of ws.
  await complete(project, "npm", ...quietly, "--save-dev", "@types/node@26", "@types/ws")
  writeFileSync(
    join(project, "tsconfig.json"),
    JSON.stringify({
      compilerOptions: {
        module: "NodeNext",
        target: "ES2022",
        strict: true,
        noUncheckedIndexedAccess: true,
        exactOptionalPropertyTypes: true,
        skipLibCheck: false,
        declaration: true,
        types: ["node"]
      },
      // Vitest 3's types are inconsistent, so let it run the TypeScript directly.
      exclude: ["*.test.ts"]
    })
  )
  await complete(project, process.execPath, join(root, "node_modules", "typescript", "bin", "tsc"), "-p", project)
}
