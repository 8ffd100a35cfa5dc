/** The link tests with hundreds of connections, through real brokers. */
import { isLarge, links } from "./links.ts"

links(isLarge)
