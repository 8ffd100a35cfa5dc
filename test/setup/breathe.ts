/**
 * Tests in virtual time never yield to the event loop. Vitest treats a worker as lost if one of its reports has had no
 * answer for a minute, even if the answer is waiting to be read. So each test starts with no report outstanding.
 */
import { beforeEach } from "vitest"

/** Vitest has no public way to wait for its reports. They are answered in order, so one more request does it. */
const { rpc } = Reflect.get(globalThis, "__vitest_worker__")

beforeEach(async () => {
  await rpc.getCountOfFailedTests()
})
