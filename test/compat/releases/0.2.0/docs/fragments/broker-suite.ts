/** A block of docs/write-your-own-transport.md, with what it takes for granted, for the compiler to check. */
import { brokerSuite } from "hostless/testing"
import { describe, test } from "vitest"
import * as RedisBroker from "./RedisBroker.ts"

brokerSuite("Redis", () => RedisBroker.layer("127.0.0.1:6379"), { describe, test })
