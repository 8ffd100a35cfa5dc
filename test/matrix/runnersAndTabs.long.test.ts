import { describe } from "vitest"
import { testColumn } from "./page.ts"

describe.each(["runners", "tabs"] as const)("%s", testColumn)
