// The marked block is from docs/write-your-own-transport.md. The rest is what that page leaves to the reader.

// begin block
import { brokerSuite } from "hostless/testing"
import { describe, test } from "vitest"
import * as RedisBroker from "./RedisBroker.ts"

brokerSuite("Redis", () => RedisBroker.layer("127.0.0.1:6379"), { describe, test })
// end block
