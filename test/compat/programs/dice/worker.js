import { runNode } from "hostless/worker"
import { applyVariant } from "./variant.js"

runNode(applyVariant(self.name))
