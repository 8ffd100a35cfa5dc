/** A code block from docs/layers.md, with the declarations needed to type-check it. */
import { brokerSuite } from "hostless/testing"
import { describe, test } from "vitest"
import * as RedisBroker from "./RedisBroker.ts"

brokerSuite("Redis", () => RedisBroker.layer("127.0.0.1:6379"), { describe, test })
