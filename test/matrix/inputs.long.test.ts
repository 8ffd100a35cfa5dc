import { it } from "vitest"
import { throughDeploy, throughFaults } from "./inputs.ts"

it("inputs replace differences, through joins, a failover and a client's own error: servers", () =>
  throughFaults("peers"))

it("after a deploy of edited rules, an old page gets differences and a new one inputs", throughDeploy)
