import type { Room } from "hostless/client"

declare const room: Room

import { showNetworkSliders, simulateNetwork } from "hostless/client"

simulateNetwork(room, { delay: 100, jitter: 20, loss: 2, rate: 400 })
showNetworkSliders(room)
