/** The headings under which `--help` lists the options of the commands that run a node, most useful first. */

const ofNodes: Readonly<Record<string, string>> = {
  "Playing": "name cluster bots headless share",
  "Your own game": "game server hz scene app allow-origin allow-embed",
  "Private games": "private join join-file",
  "Saved matches": "storage data-dir journal-sync journal-keep undo-version recover",
  "Network": "ip advertise peer transport http-port discovery-port link-port beat-port control-port client-port",
  "Over the internet (WebRTC)": "relay stun turn turn-user turn-password turn-credentials relay-only",
  "Behind a proxy": "origin trust-proxy proxy-ip proxy-hops proxy-header",
  "Access and limits":
    "operator-token operator-token-file backend-token backend-token-file per-address max-screens max-rooms",
  "Choosing the host": "election quorum no-preempt textbook",
  "Logs and debugging": "quiet log-file bot-log no-trace wire"
}

const nodeCommands = new Set(["play", "serve", "runner", "gateway"])

/** The options under each heading, such as `--name`. Empty for a command whose options form one list. */
export const optionGroupsOf = (command: string): ReadonlyArray<readonly [string, ReadonlyArray<string>]> =>
  nodeCommands.has(command)
    ? Object.entries(ofNodes).map(([title, names]) => [title, names.split(" ").map((name) => `--${name}`)])
    : []
