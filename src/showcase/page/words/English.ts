/** All text on the page, in English. The other languages must have the same keys. */
import { ofUnanswered } from "../../../core/diagnosis/Advice.ts"
import type { BotLevel } from "../../../protocol/Session.ts"
import { forms } from "./forms.ts"

const s = (many: number): string => many === 1 ? "" : "s"

export const english = {
  locale: "en-GB",

  page: {
    connecting: "Connecting…",
    outlives: "The game keeps going even if the host leaves.",
    outlivesWithThree: "With three or more players, the game keeps going even if the host leaves.",
    waitingForGame: "Waiting for the game…",
    noDebugPanel: "Could not load the debug panel. Reload the page.",
    playField: "Playing field",
    tools: "Page controls",
    mute: "Mute sounds",
    soundsOff: "Sound is off",
    soundsOn: "Sound is on",
    join: "Join the game",
    playsNext: "You play next",
    leave: "Leave",
    noAnswer: "This node is not responding."
  },

  replay: {
    watch: "Watch a replay",
    older: "Load older replays",
    drop: "…or drop a replay file on this page",
    close: "Close",
    timeLine: "Timeline",
    back: "Back one tick",
    forth: "Forward one tick",
    pause: "Pause",
    play: "Play",
    speed: "Speed",
    playOn: "Play from here",
    return: "Back to the replay",
    keys: "Space to pause · ← → to skip · , and . to step · ↑ ↓ for speed · P N for markers",
    of: (room: string) => `replay of ${room}`,
    tick: (tick: number) => `tick ${tick}`,
    as: (name: string) => `as ${name}`,
    playingOn: (name: string) => `You are playing as ${name}. The replay is not changed.`,
    marks: {
      joined: (name: string) => `${name} joins`,
      left: (name: string) => `${name} leaves`,
      away: (name: string) => `${name} disconnects`,
      point: (name: string) => `${name} scores`,
      won: (name: string) => `${name} wins`,
      crash: (): string => "The host crashes and another node takes over",
      silence: (): string => "The host stops responding and another node takes over",
      handover: (): string => "The host hands over to another node",
      heal: (): string => "Nodes that were out of contact reconnect",
      start: (): string => "The match resumes after all nodes were down",
      gap: (): string => "Part of the recording is missing here"
    }
  },

  trouble: {
    slow: "The disk is slow. The last few moments may not be saved yet.",
    stopped: "Cannot write to disk. The game is not being saved on this machine.",
    differed: "This machine was out of sync and has reloaded the game state from the host. See its log for details."
  },

  lobby: {
    automatic: "automatic",
    name: "Name",
    namePlaceholder: "Your name",
    color: "Colour",
    taken: (color: string) => `${color} (taken)`,
    colors: {
      "#e8503a": "Vermilion",
      "#f28a2e": "Tangerine",
      "#8a9a3b": "Moss",
      "#3fa35b": "Leaf",
      "#1fa39a": "Lagoon",
      "#3f9bdc": "Sky",
      "#4a63d8": "Cobalt",
      "#8257d4": "Violet",
      "#c24fb8": "Orchid",
      "#ea5f8b": "Rose",
      "#a8694a": "Clay",
      "#70809a": "Slate"
    } as { readonly [color: string]: string },
    room: "Room",
    newRoom: "New room",
    newRoomInvalid: "Use up to 32 visible characters. The name cannot start with “replay--”.",
    newRoomName: "Name of the new room",
    newRoomPlaceholder: "Room name",
    seats: (players: number, seatsMax: number) => `${players} of ${seatsMax}`,
    full: "full",
    starting: "starting",
    playing: "in progress",
    paused: "paused",
    play: "Play",
    watch: "Just watch",
    continueAs: (name: string) => `Continue as ${name}`,
    elsewhere: "Playing in another window",
    elsewhereBecause: "Your seat is now being used in another window or on another device.",
    playHere: "Play here",
    takeOther: "Join as a new player"
  },

  /** Why the node refused a seat, by its reason code. */
  refusals: {
    "full": "This room is full.",
    "started": "A match is in progress. You'll join the next one if a seat is free.",
    "ended":
      "This room was closed by an error in the game's rules. See the node's log for details, or start a new room.",
    "refused": "You cannot join this room because of an error in the game.",
    "closed": "This room has been closed.",
    "expired": "This room has expired, because nobody played in it for too long.",
    "migration":
      "This room was saved by an older version of the game, and cannot be converted. The server's log says why.",
    "unloadable": "This room has been kept, but the server cannot load it. The server's log says why.",
    "locked": "The moderator has locked this room.",
    "removed": "The moderator removed you from this room.",
    "no-room": "This room no longer exists.",
    "too-many-rooms": "No more rooms can be created. Join an existing one.",
    "version": "This page and its node are different versions. Reload the page.",
    "token": "Your seat is now being used in another window.",
    "address": "Your network has reached its limit of seats or rooms. Try again when someone on it leaves."
  },

  scores: {
    title: "Scores",
    won: "Wins",
    nobody: "No players yet.",
    points: (score: number, most: number) => `${score} of ${most} points`,
    roundsWon: (rounds: number) => ` round${s(rounds)} won`,
    you: "you",
    hosts: "host",
    hostsTitle: "This player's machine is hosting the game",
    bot: "bot",
    away: "away",
    pauses: "paused"
  },

  company: {
    alone: "You're the only player. Invite someone.",
    aloneWithBots: "You're the only player. Invite someone or add a bot.",
    addBot: "Add a bot",
    how: "Bot difficulty",
    levels: { easy: "Easy", medium: "Medium", hard: "Hard" } satisfies { readonly [level in BotLevel]: string },
    botLeft: (bot: string, player: string) => `${player} joined, so the bot ${bot} left.`,
    botHint: "The bot leaves when another player joins."
  },

  invite: {
    button: "Invite",
    title: "Invite players",
    scan: "Scan this code with a phone or tablet on the same network, or open the link there.",
    code: "QR code of the invitation link",
    address: "Invitation link",
    copy: "Copy",
    copied: "Copied",
    own: "To join from a computer that has hostless installed, run:",
    close: "Close",
    local:
      "Phones and other computers cannot join, because this node only listens on this machine. To invite them, connect to a network and start hostless without --ip or GAME_IP.",
    localLink: "This link works in another window here:",
    localOwn: "To join from another terminal on this machine, run:"
  },

  charge: {
    open: "Manage room",
    title: "You are the moderator",
    about: "This game was started on your machine. All players are notified of changes you make here.",
    newName: (name: string) => `New name for ${name}`,
    rename: "Rename",
    pause: "Pause",
    resume: "Resume",
    remove: "Remove",
    lock: "Lock the room",
    unlock: "Unlock the room",
    close: "Close the room",
    closeForSure: "Close it for everyone?",
    done: "Done",
    // Notices shown to all players.
    locked: "The room is locked. No new players can join.",
    unlocked: "The room is open again.",
    paused: (name: string) => `The moderator paused ${name}.`,
    resumed: (name: string) => `${name} is playing again.`,
    renamed: (before: string, after: string) => `${before} was renamed to ${after}.`,
    removed: (name: string) => `${name} was removed from this room.`,
    youPause: "The moderator has paused you.",
    youPauseUntil: "You can play again when they allow it."
  },

  match: {
    watching: "You are watching.",
    playsNext: "You are watching, and will play when it is your turn.",
    waitingForPlayers: "Waiting for players.",
    waitingFor: (names: string) => `Waiting for ${names}`,
    waitingForPlayer: "open seat",
    waitingForOpponents: "Waiting for opponents",
    ready: "Ready?",
    isReady: "ready",
    isYes: "yes",
    isRematch: "rematch",
    iAmReady: "I'm ready",
    rematch: "Rematch",
    notYet: "Not yet",
    away: "away",
    won: "won",
    absent: (names: string) => `The match did not start because ${names} did not respond.`,
    asking: "Starting the match",
    getReady: "Get ready",
    goingOn: "Resuming",
    countdown: (word: string, seconds: number) => `${word} in ${seconds}`,
    frozen: "The game is paused for everyone and will resume where it stopped.",
    another: "Play again?"
  },

  host: {
    hosts: "is the host",
    none: "No host right now",
    notConnected: "Not connected",
    roundTrip: (time: string) => `ping ${time}`,
    roundTripTitle: "Round-trip time between this browser and the host",
    or: "or",
    toMove: "to move",
    space: "space",
    toPress: (press: string) => `to ${press}`,
    pull: "Drag anywhere to move",
    tapToo: (press: string) => `. Tap with a second finger to ${press}`,
    unanswered: ofUnanswered
  },

  nodes: {
    details: "Details",
    title: "Nodes",
    up: (up: number, of: number) => up === of ? `${up} online` : `${up} of ${of} online`,
    about: (cluster: string) => `Cluster “${cluster}”. If the host leaves, another of these nodes takes over.`,
    raft: (term: number, voters: number, index: number) =>
      `Raft: term ${term}, ${voters} voter${s(voters)}, commit index ${index}.`,
    node: "Node",
    role: "Role",
    epoch: "Epoch",
    roundTrip: "Ping",
    thisOne: "yours",
    host: "host",
    peer: "peer",
    behind: (events: number) => `${events} behind`,
    suspect: "no reply",
    stalled: "stalled",
    waiting: "waiting",
    down: "offline",
    reigns: "Host history",
    start: "start",
    crash: "crash",
    silence: "timeout",
    handover: "handover",
    heal: "reconnected"
  },

  members: {
    public: "open",
    private: "private",
    aboutPublic: "The cluster is open: anybody on this network can join it and read its traffic.",
    aboutPrivate: "The cluster is private: nodes need an invitation, and their links are encrypted.",
    open: "Manage nodes",
    title: "You moderate this cluster",
    unlocked: "Any node with the invitation can join. Removing a node also locks the cluster.",
    locked: "The cluster is locked. No new node can join, even with the invitation.",
    lock: "Lock the cluster",
    unlock: "Unlock the cluster",
    removeForSure: "Remove for good?",
    removed: (names: string) => `Removed: ${names}`
  },

  evening: {
    title: "This session",
    won: (times: number) => `${times} win${s(times)}`,
    keep: "Save as image",
    of: (game: string) => `${game} results`,
    order: "Winners in order",
    hostedBy: (hosts: string) => `Hosted by ${hosts}`
  },

  machines: {
    this: "This machine",
    another: "Another player's machine",
    of: (player: string) => `${player}'s machine`,
    yours: (machine: string) => `${machine} (your node)`,
    slow: (name: string) => `${name}'s machine is overloaded and cannot keep up with the game.`,
    slowOnes: (names: string) => `The machines of ${names} are overloaded and cannot keep up with the game.`
  },

  banner: {
    moving: (to: string) => `Lost the connection. Switching to ${to}…`,
    lost: "Lost the connection. Reconnecting…",
    noBot: "No more bots can be added right now.",
    reconnecting: "Reconnecting…",
    queued: (place: number, seconds: number) => `You are number ${place} in the queue, about ${seconds} s to go.`,
    loading: (percent: number) => `Loading the game… ${percent}%`,
    weak: "Your connection is weak, so the game may stutter.",
    seatKept: "Your seat is reserved for a short time.",
    hostGone: "Lost the host. Choosing a new one…",
    seatLost: "Your seat was lost while you were away.",
    newSeat: "You have joined as a new player, without your earlier score.",
    waitingFor: "Waiting for the host…",
    noView: (host: string) => `${host} is not sending updates.`,
    mayStall: "The game may stutter. Closing other programs there can help.",
    theHost: "The host",
    handedOver: (to: string) => `${to} took over as host without interruption.`,
    healed: (to: string) => `The network has reconnected. ${to} is now the host.`,
    cutOff: (to: string) => `Your node lost contact with the others. ${to} is now the host.`,
    silent: (from: string, to: string) => `${from} stopped responding. ${to} is now the host.`,
    crashed: (from: string, to: string) => `${from} went offline. ${to} is now the host.`,
    nothingLost: "Nothing was lost.",
    otherSide: "The game continues from another node's state.",
    undone: (seconds: number) =>
      seconds < 1.5
        ? "The last second of play here was undone."
        : `The last ${Math.round(seconds)} seconds of play here were undone.`,
    gone: "removed",
    rejoining: "Reconnecting through another node…",
    moved: (from: string, to: string) => `Lost the connection to ${from}. You are now connected to ${to}.`
  },

  fault: {
    suspended: "The game is paused",
    view: "The game cannot be shown",
    because: "There is an error in the game itself. You did nothing wrong.",
    wait: "Play continues from here once the error is fixed.",
    waitOrRestart: "You can wait for a fix, or start again. Starting again resets the game for everyone.",
    restart: "Start again",
    notRestarted: "The game could not be started again.",
    seatLater: "You can join as soon as the game continues.",
    leave: "Leave the room"
  },
  halt: {
    program: "hostless",
    thisNode: "This node",
    startAgain: "Restart hostless and open the link it prints.",
    askThere: "Ask for a new link or QR code, or open another player's link.",
    nobodyElse: "There were no other nodes, so the game has stopped.",
    playOn: (names: string, many: number) => `${names} ${many === 1 ? "is" : "are"} still playing.`,
    seatKept: (seconds: number) => `Your seat is reserved for another ${seconds} s.`,
    matchSaved: "The match is saved.",
    restartHere: "Restart hostless with the same data directory. This page then resumes automatically.",
    awaitRestart: "This page resumes automatically when the node is back.",
    seatSaved: "Your seat is saved too.",
    seatSavedUnless: (seconds: number) =>
      `Your seat is saved too, unless the other nodes play on without you for more than ${seconds} s.`,
    seatGone: "Your seat is no longer reserved. You can join again as a new player.",
    ended: (node: string) => `${node} has shut down`,
    endedHere: "hostless has shut down on this machine",
    gone: (node: string) => `${node} is offline`,
    goneHere: "hostless is no longer running on this machine",
    noAnswer: "This address is not responding.",
    networkBack: "If the network comes back, this page reconnects automatically.",
    renewed: (node: string) => `${node} was restarted`,
    renewedBecause: "The old link no longer works.",
    key: "This link is not valid",
    keyBecause: "It is incomplete, or hostless has been restarted since it was created.",
    keyTodo: "Open the latest link that hostless printed, including everything after the #.",
    full: "Too many connections",
    fullBecause: (node: string) => `${node} cannot accept any more clients.`,
    fullTodo: "Open another player's link, or wait while this page keeps trying.",
    walled: "The connection is blocked",
    walledBecause: (node: string) => `${node} is running, but the WebSocket connection to it fails.`,
    walledTodo: "Check that your proxy or firewall allows WebSockets. This page keeps trying.",
    itsHost: "the host",
    behind: (host: string) => `No game updates from ${host}`,
    behindBecause: (events: number) =>
      `The host is reachable, but this node is ${events} events behind. Large packets are being dropped, which happens on some VPNs.`,
    behindTodo: "Try a smaller MTU. The game resumes as soon as the packets get through.",
    servers: "The game servers are unavailable",
    serversBecause: "Play is paused until they are back.",
    storageBecause: "They cannot save the game at the moment, so play is paused until they can.",
    serversTodo: "Keep this page open. It reconnects automatically.",
    broker: "The message broker is unreachable",
    brokerBecause: "All nodes communicate through it, so the game is paused.",
    brokerTodo: "Nothing has been lost. The game resumes when the broker is back.",
    supersededBecause: "The match continues with a newer version than this page's node has.",
    supersededTodo: "Restart that node with the new version, or open another node's page.",
    updatingBecause: "The match may have gone on there with the previous version.",
    updated: "The game was updated",
    updatedBecause: "This page has an older version.",
    updatedTodo: {
      reloading: "Reloading…",
      waiting: "Waiting for the new version to load…",
      stopped: "The new version did not load. Reload this page in a few minutes."
    },
    updatingTodo: "It continues here once they have restarted with the new one.",
    missing: (names: string) => `Waiting for ${names}`,
    missingBecause: (needed: number, of: number, here: number) =>
      `The game needs ${needed} of its ${of} nodes, but only ${here} ${here === 1 ? "is" : "are"} online.`,
    missingTodo: "Nothing has been lost. The game resumes when enough nodes are back.",
    members: (here: number, of: number, needed: number) => `${here} of ${of} nodes online, ${needed} needed`,
    forGood: "Not coming back?",
    isItCertain: (names: string) =>
      `Are you sure that ${names} will not come back? Anything played there in the meantime will be discarded.`,
    continueWithout: "Continue without them",
    wait: "Keep waiting"
  },

  demo: {
    title: "Failover demo",
    about: "Three real processes are playing this game. Crash the one that hosts it, and watch another take over.",
    crash: "Crash the host",
    host: "host",
    standby: "standby",
    down: "killed",
    starting: "starting",
    failoverTime: "Failover time",
    checked: (inputs: string, host: string) => `All ${inputs} acknowledged inputs were found on the new host, ${host}.`,
    lost: "Something was lost.",
    stopped: "The demo has stopped."
  },

  scenes: {
    imageBlocked:
      "This site's Content Security Policy blocks images that the game may need: img-src 'self' data: blob:",
    none: (game: string) => `The scene for “${game}” is invalid: its default export must be { game, mount }.`,
    notLoaded: (game: string, why: string) => `Could not load the scene for “${game}”. ${why}`,
    nodeAway: "The connection was lost while the game was loading. It will load when the node is back.",
    needsScene: "This game has too many possible inputs to show as buttons. It needs its own scene.",
    press: "Press space or click",
    choose: "Choose an action",
    somebody: "Someone",
    leftPlayer: "A former player",
    failed: (why: string) => `The game could not be drawn: ${why}`
  },

  gather: {
    goal: (points: number, rounds: number) =>
      `Collect gems for a point each, and dash into other players to steal theirs. Hold five to wear the crown, which earns a point a second. ${points} points win a round, and ${rounds} rounds win the game.`,
    final: "Final",
    dash: "dash",
    have: (score: number, most: number) => `You have ${score} of ${most} points.`,
    robbed: "Robbed!",
    youCrown: "You have the crown.",
    crown: (name: string) => `${name} has the crown.`,
    youWin: (game: boolean) => `You win the ${game ? "game" : "round"}`,
    wins: (name: string, game: boolean) => `${name} wins the ${game ? "game" : "round"}`,
    gameWon: (rounds: number) => `${rounds} round${s(rounds)} won · the next game starts shortly`,
    roundWon: (rounds: number, most: number) => `${rounds} of ${most} rounds`
  },

  pong: {
    goal: (points: number) => `First to ${points} point${s(points)} wins the match.`,
    keysOfTwo: "↑ ↓ or W S to move",
    keys: "Arrow keys or WASD to move along your side",
    players: "Players",
    points: "Points to win",
    absence: "If a player disconnects",
    lag: "Lag compensation",
    lagOn: "on",
    lagOff: "off",
    botPlays: "a bot takes over",
    forfeits: "they forfeit",
    you: "YOU",
    youScore: "You score.",
    nobodyScores: "No one scores.",
    scores: (name: string) => `${name} scores.`,
    have: (score: number, most: number) => `You have ${score} of ${most}.`,
    youWin: "You win",
    wins: (name: string) => `${name} wins`,
    othersLeft: "Everyone else has left"
  },

  raftian: {
    goal: "A demonstration of Raft, in which a majority confirms every move. The last city standing wins the round.",
    keys: "Click a city or press its number to attack it",
    choose: "Choose a city to attack",
    onItsWay: "pending",
    term: (term: number) => `TERM ${term}`,
    noLeader: "no leader",
    leads: (name: string) => `leader: ${name}`,
    committed: (index: number) => `commit index ${index}`,
    own: (name: string) => `${name} (you)`,
    youStand: "You win",
    stands: (name: string) => `${name} wins`,
    lastOf: (round: number, won: number) =>
      `Last city standing in round ${round}${won > 1 ? ` · ${won} rounds won` : ""}`,
    cityFallen: "destroyed",
    cityAway: "offline",
    cityWaits: "next round",
    again: "Play again",
    asked: "Starting…",
    you: "You",
    /** "You" as the object of a sentence. */
    youToo: "you",
    hits: forms(" hits ", " hit "),
    damage: (damage: number, left: number) => `: −${damage}, ${left} left`,
    misses: forms(" is too late to hit ", " are too late to hit "),
    falls: forms(" falls to ", " fall to "),
    fallen: forms(" has fallen", " have fallen"),
    void: "too late",
    joined: forms(" founds a city", " have a city. Choose another one to attack"),
    away: forms(" is offline", " are offline"),
    back: forms(" is back", " are back"),
    left: forms(" has left", " have left"),
    won: forms(" is the last one standing", " are the last one standing"),
    calls: forms(" starts the next round", " start the next round"),
    brief: {
      joined: forms(" joins", " join"),
      away: forms(" is offline", " are offline"),
      back: forms(" is back", " are back"),
      left: forms(" leaves", " leave"),
      won: forms(" wins", " win"),
      again: forms(" starts a round", " start a round")
    },
    events: "GAME EVENTS"
  }
}

export type Words = typeof english
