// @longDuration 60 s
/**
 * The link and discovery suites through real brokers. `peerLinks.long.test.ts` has the tests with hundreds of
 * connections.
 */
import { often } from "../setup/often.ts"
import { isLarge, links } from "./links.ts"
import { kinds } from "./servers.ts"

// RabbitMQ takes long to start.
links((name) => !isLarge(name), often(kinds.slice(0, 1), kinds))
