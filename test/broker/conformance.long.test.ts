/**
 * The link and discovery suites through real brokers. `peerLinks.long.test.ts` has the tests with hundreds of
 * connections.
 */
import { isLarge, links } from "./links.ts"

links((name) => !isLarge(name))
