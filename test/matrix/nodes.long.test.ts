import { describe } from "vitest"
import { testColumn } from "./page.ts"

describe.each(["LAN", "servers", "broker"] as const)("%s", testColumn)
