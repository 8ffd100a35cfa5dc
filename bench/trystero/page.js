/** A Trystero peer that records when it notices that another has left. It uses only the benchmark's relay, and no STUN. */
import { joinRoom } from "trystero"

const relayConfig = { urls: [`ws://${location.host}/meet`] }
const room = joinRoom({ appId: "hostless-bench", relayConfig, rtcConfig: { iceServers: [] } }, location.hash)
const leftAtMs = []
room.onPeerLeave = () => leftAtMs.push(Date.now())
Object.assign(window, { leftAtMs, peers: () => Object.keys(room.getPeers()).length })
