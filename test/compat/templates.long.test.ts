/** Builds those of the releases' templates that `templates.compat.ts` leaves out. */
import { test } from "vitest"
import { builtAlways, distinct, expectBuilds, isSource, templates } from "./templates.ts"

test.each(distinct(templates, isSource).filter((one) => !builtAlways.includes(one)))(
  "%s builds as a web page",
  expectBuilds
)
