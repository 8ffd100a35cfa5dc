/** The text of each diagnosis. */
import type { Cause } from "./Diagnose.ts"

export interface Wording {
  readonly cannotJoin: string
  /** Stands for a player whose name is unknown. */
  readonly somebody: string
  readonly cannotConnect: (peer: string) => string
  /** For each cause: what happened, and what to do about it. */
  readonly causes: Readonly<Record<Cause, readonly [what: string, advice: string]>>
  readonly routes: Readonly<Record<"direct" | "player" | "turn" | "meet", string>>
  readonly through: (player: string) => string
}

const addTurn = "The game's developer can fix this with a TURN server."
const otherNetwork = `Try another network, or turn off your VPN. ${addTurn}`

export const english: Wording = {
  cannotJoin: "Cannot join the game yet",
  somebody: "another player",
  cannotConnect: (peer) => `Cannot connect to ${peer}.`,
  causes: {
    "other-version": [
      "The game was updated, and not all players have the same version.",
      "Players who opened the game before the update need to reload it."
    ],
    "other-game": [
      "Someone has opened this invitation with another game.",
      "Everybody needs to open the link as it was sent."
    ],
    "other-settings": [
      "Not all players run the game with the same settings.",
      "Everybody needs to reload the game. A server must join with the whole link."
    ],
    "game-full": ["The game cannot take any more devices.", "Try again when somebody has left."],
    "same-node": [
      "The same player is already in the game from another tab or device.",
      "Close the other one, or open the link in a private window."
    ],
    "not-admitted": [
      "The game is locked, or the player was removed from it.",
      "The player who started the game can unlock it under Invite."
    ],
    "handshake-failed": [
      "The connection works, but the two devices do not understand each other.",
      "Everybody needs to reload the game."
    ],
    "no-webrtc-here": [
      "WebRTC is turned off in this browser, and this game needs it.",
      "Turn it on, or use another browser. The game's developer can fix this with “hostless meet”."
    ],
    "no-webrtc-there": [
      "WebRTC is turned off in their browser, and this game needs it.",
      "Ask them to use another browser. The game's developer can fix this with “hostless meet”."
    ],
    "meeting-unreachable": [
      "The meeting server is not responding, so new players cannot find the game.",
      "Check your internet connection. If it works, the server may be down."
    ],
    "meeting-refused": [
      "The meeting server refuses this game's messages, so new players cannot find the game.",
      "Try again later. The game's developer can name another meeting server."
    ],
    "meeting-rate-limited": [
      "The meeting server limits how many messages it takes from you, so new players may not find the game.",
      "Wait a few minutes; the game keeps trying. Its developer can name another meeting server."
    ],
    "meeting-full": [
      "The meeting server is full, or has no free place for this room or your network.",
      "Close other tabs of the game, or wait until somebody leaves. The server's operator can raise its limits."
    ],
    "meeting-misnamed": [
      "The game's settings give an invalid address for the meeting server.",
      "The game's developer needs to correct it, and can check it with “hostless doctor”."
    ],
    "wrong-clock": [
      "This device's clock is wrong, so the meeting server refuses its messages.",
      "Set the date and time automatically in the device's settings, then reload the game."
    ],
    nobody: [
      "Nobody else has this game open.",
      "Ask the person who invited you to open the link, and check that it is their latest one."
    ],
    "no-answer": [
      "They are in the room, but do not answer.",
      "Their device may be asleep or overloaded. Ask them to open the game again."
    ],
    "too-slow": [
      "The connection through the meeting server is too slow, or keeps dropping.",
      "One of the devices or networks may be overloaded. Close other tabs and apps, or try another network."
    ],
    "overloaded-here": ["This device is overloaded.", "Close other tabs and apps. The game keeps trying to connect."],
    "overloaded-there": [
      "Their device is overloaded.",
      "Ask them to close other tabs and apps. The game keeps trying to connect."
    ],
    "no-stun": [
      "No STUN server is named, so players on different networks cannot find a route to each other.",
      "Play on the same network, or ask the game's developer to name a STUN server. "
      + "If you are on the same network already, the connection may just be slow, or a firewall may be in the way."
    ],
    "stun-unreachable": [
      "No STUN server answers. Either the servers are down, or UDP is blocked on both sides.",
      "Try another network. The game's developer can check the servers with “hostless doctor”."
    ],
    "udp-blocked-here": [
      "Your network seems to block UDP: the STUN server answers them, but not you.",
      "Try another network, or turn off your VPN. The game's developer can fix this with a TURN server over TCP."
    ],
    "udp-blocked-there": [
      "Their network seems to block UDP: the STUN server answers you, but not them.",
      "Ask them to try another network. The game's developer can fix this with a TURN server over TCP."
    ],
    "strict-nat-both": ["You are both behind strict NATs, which allow no direct connection.", otherNetwork],
    "strict-nat-here": [
      "You are behind a strict NAT, and their router or firewall does not let your packets in.",
      otherNetwork
    ],
    "strict-nat-there": [
      "They are behind a strict NAT, and your router or firewall does not let their packets in.",
      `Ask them to try another network. ${addTurn}`
    ],
    "no-route": ["No direct route was found. A strict NAT or a firewall may be in the way.", otherNetwork],
    "relay-only-here": [
      "You are in relay-only mode, which hides your IP address, and no relay is available.",
      "The game's developer needs to provide a TURN server or “hostless meet”, or turn off relay-only mode."
    ],
    "relay-only-there": [
      "They are in relay-only mode, which hides their IP address, and no relay is available.",
      "The game's developer needs to provide a TURN server or “hostless meet”, or turn off relay-only mode."
    ],
    "credentials-failed": [
      "The credentials for the TURN server could not be fetched.",
      "Try again later. The game's developer can check the credentials URL with “hostless doctor”."
    ],
    "turn-refused": [
      "The TURN server refused the credentials, or has no capacity left.",
      "Reload the game. If that does not help, its developer needs to check the TURN server's secret and quotas."
    ],
    "turn-unreachable": [
      "The TURN server cannot be reached.",
      "Try another network. The game's developer can check the server with “hostless doctor”."
    ],
    "turn-no-traffic": [
      "The TURN server accepted the credentials, but no traffic gets through it.",
      "The game's developer needs to check the TURN server's public address, and open its relay ports."
    ],
    "quota-used-up": [
      "This room has used up its traffic quota at the meeting server.",
      "Try again later, or on another network. The game's developer can raise the quota or add a TURN server."
    ]
  },
  routes: { direct: "direct", player: "via a player", turn: "via TURN", meet: "via meeting server" },
  through: (player) => `via ${player}`
}
