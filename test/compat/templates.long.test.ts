/** Builds those of the releases' templates that `templates.compat.ts` leaves out. */
import { test } from "vitest"
import { builtAlways, expectBuilds, templates } from "./templates.ts"

test.each(templates.filter((one) => !builtAlways.includes(one)))("%s builds as a web page", expectBuilds)
