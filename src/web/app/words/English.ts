/** Everything that the page says, in English: the measure for the other languages. */
import { ofUnanswered } from "../../../core/Advice.ts"
import type { BotLevel } from "../../../protocol/Session.ts"
import { forms } from "./forms.ts"

const s = (many: number): string => many === 1 ? "" : "s"

export const english = {
  locale: "en-GB",

  page: {
    connecting: "Connecting…",
    outlives: "The game goes on when its host goes.",
    waitingForGame: "Waiting for the game…",
    playField: "The play field",
    tools: "Page",
    mute: "Mute sounds",
    soundsOff: "Sounds are off",
    soundsOn: "Sounds are on",
    join: "Join the game",
    playsNext: "You play in the next match",
    leave: "Leave",
    noAnswer: "This node does not answer."
  },

  replay: {
    watch: "Watch a replay",
    drop: "…or drop a replay file on this page",
    close: "Close",
    timeLine: "Time line",
    back: "One tick back",
    forth: "One tick on",
    pause: "Pause",
    play: "Play",
    speed: "Speed",
    playOn: "Play on from here",
    return: "Back to the replay",
    keys: "Space pauses · ← → 5 s · , . a tick · ↑ ↓ speed · P N marks",
    of: (room: string) => `replay of ${room}`,
    tick: (tick: number) => `tick ${tick}`,
    as: (name: string) => `as ${name}`,
    playingOn: (name: string) => `${name} plays on from here. The recording stays as it is.`,
    marks: {
      joined: (name: string) => `${name} joins`,
      left: (name: string) => `${name} leaves`,
      away: (name: string) => `${name} drops out`,
      point: (name: string) => `${name} scores`,
      won: (name: string) => `${name} wins`,
      crash: (): string => "The host dies, another goes on",
      silence: (): string => "The host falls silent, another goes on",
      handover: (): string => "The host hands over",
      heal: (): string => "A split network heals",
      start: (): string => "Everybody was down, play goes on",
      gap: (): string => "The recording jumps here"
    }
  },

  trouble: {
    slow: "This machine's disk is slow: the last moments may not be saved yet.",
    stopped: "This machine's disk takes nothing more: play goes on, but is not saved here.",
    differed:
      "This machine had computed another state than the host, and has taken the host's. Its log says where they parted."
  },

  lobby: {
    name: "Name",
    namePlaceholder: "How shall we call you?",
    color: "Colour",
    taken: (color: string) => `${color}, taken`,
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
    newRoomName: "Name of the new room",
    newRoomPlaceholder: "its name",
    seats: (players: number, seatsMax: number) => `${players} of ${seatsMax}`,
    full: "full",
    starting: "starting",
    playing: "playing",
    paused: "paused",
    play: "Play",
    watch: "Just watch",
    goOnAs: (name: string) => `Go on as ${name}`,
    elsewhere: "Played elsewhere",
    elsewhereBecause: "Another window plays this seat now.",
    playHere: "Play here",
    takeOther: "Take another seat"
  },

  /** Why there is no seat, by what the node says. */
  refusals: {
    "full": "All seats of this room are taken.",
    "started": "A match is on: you are in the next one, if a seat is free.",
    "ended":
      "This game's rules have failed, so the room has ended: the log of its node says where. Play again in a new one.",
    "closed": "Whoever is in charge has closed this room.",
    "locked": "Whoever is in charge lets nobody else into this room.",
    "removed": "Whoever is in charge has removed you from this room.",
    "no-room": "This room is not there any more.",
    "too-many-rooms": "There are as many rooms as this cluster carries: play in one of them.",
    "version": "This page and its node speak different versions: load the page again.",
    "token": "This seat is played in another window now.",
    "address": "Your network has as many seats or rooms here as one may have: play when somebody there has left."
  },

  scores: {
    title: "Scores",
    won: "Won",
    nobody: "Nobody plays yet.",
    points: (score: number, most: number) => `${score} of ${most} points`,
    roundsWon: (rounds: number) => ` round${s(rounds)} won`,
    you: "you",
    hosts: "hosts",
    hostsTitle: "The game runs on this player's machine",
    bot: "bot",
    away: "away",
    pauses: "pauses"
  },

  company: {
    alone: "You are alone here. Invite somebody.",
    aloneWithBots: "You are alone here. Invite somebody, or play against the program.",
    addBot: "Add a bot",
    how: "How well it plays",
    levels: { easy: "Easy", medium: "Medium", hard: "Hard" } satisfies { readonly [level in BotLevel]: string }
  },

  invite: {
    button: "Invite",
    title: "Play together",
    scan: "Scan this with a phone or tablet in the same network, or open the address there.",
    code: "QR code of this page's address",
    address: "The address of this game",
    copy: "Copy",
    copied: "Copied",
    own: "A computer with hostless joins by itself:",
    close: "Close"
  },

  charge: {
    open: "Players and room",
    title: "You are in charge",
    about: "This game began at your machine. Everybody is told what you do here.",
    newName: (name: string) => `A new name for ${name}`,
    rename: "Rename",
    pause: "Pause",
    goOn: "Go on",
    remove: "Remove",
    lock: "Let nobody else in",
    unlock: "Let others in again",
    close: "Close the room",
    closeForSure: "Close it for everybody?",
    done: "Done",
    // What everybody is told of it.
    locked: "The room is locked: nobody else gets a seat.",
    unlocked: "The room is open again.",
    paused: (name: string) => `${name} has to pause.`,
    resumed: (name: string) => `${name} plays again.`,
    renamed: (before: string, after: string) => `${before} is called ${after} now.`,
    removed: (name: string) => `${name} was removed from this room.`,
    youPause: "You have to pause.",
    youPauseUntil: "Whoever is in charge of this game lets you go on."
  },

  match: {
    watching: "You are watching.",
    waitingForPlayers: "Waiting for players.",
    waitingFor: (names: string) => `Waiting for ${names}`,
    waitingForPlayer: "waiting for a player",
    waitingForOpponents: "Waiting for opponents",
    ready: "Ready?",
    isReady: "ready",
    isYes: "yes",
    isRematch: "rematch",
    iAmReady: "I am ready",
    rematch: "Rematch",
    notYet: "Not yet",
    away: "away",
    won: "won",
    absent: (names: string) => `${names} did not answer, so nobody has begun.`,
    asking: "Asking everybody",
    getReady: "Get ready",
    goingOn: "Going on",
    countdown: (word: string, seconds: number) => `${word} in ${seconds}`,
    frozen: "The game stands still for everybody, and goes on where it is.",
    another: "Another match?"
  },

  host: {
    hosts: "hosts",
    none: "No host right now",
    notConnected: "Not connected",
    roundTrip: (time: string) => `${time} round trip`,
    roundTripTitle: "From this screen to the host and back",
    or: "or",
    toMove: "to move",
    space: "space",
    toPress: (press: string) => `to ${press}`,
    pull: "Touch anywhere and pull",
    tapToo: (press: string) => `; tap with another finger to ${press}`,
    unanswered: ofUnanswered
  },

  nodes: {
    title: "Nodes",
    up: (up: number, of: number) => up === of ? `${up} up` : `${up} of ${of} up`,
    about: (cluster: string) => `Cluster “${cluster}”. Any of these can host; the game goes on when one goes.`,
    raft: (term: number, voters: number, index: number) =>
      `Raft: term ${term}, ${voters} voter${s(voters)}, log committed up to ${index}.`,
    node: "Node",
    role: "Role",
    epoch: "Epoch",
    roundTrip: "Round trip",
    thisOne: "this one",
    host: "host",
    peer: "peer",
    behind: (events: number) => `${events} behind`,
    suspect: "silent",
    stalled: "stalled",
    waiting: "waits",
    down: "gone",
    reigns: "Hosts since you came",
    start: "began",
    crash: "crash",
    silence: "silence",
    handover: "handover",
    heal: "healed"
  },

  evening: {
    title: "This evening",
    won: (times: number) => `${times} won`,
    keep: "Keep as a picture",
    of: (game: string) => `An evening of ${game}`,
    order: "In this order",
    hostedBy: (hosts: string) => `Hosted by ${hosts}`
  },

  machines: {
    this: "This machine",
    of: (player: string) => `${player}'s machine`,
    yours: (machine: string) => `${machine}, which you play on,`,
    slow: (name: string) => `${name}'s machine has too much to do, and is too slow for the game.`,
    slowOnes: (names: string) => `The machines of ${names} have too much to do, and are too slow for the game.`
  },

  banner: {
    moving: (to: string) => `This node is gone. Moving to ${to}…`,
    seatComes: "Your seat comes along.",
    lost: "The connection to this node is gone. Trying again…",
    seatKept: "Your seat is kept for a while.",
    hostGone: "The host is gone. Finding another…",
    allKept: "Your seat and the score are kept.",
    waitingFor: (host: string) => `${host} keeps the game waiting…`,
    noView: "No view has come for a moment.",
    mayStall: "Play may stall. It helps to close other programs there.",
    theHost: "The host",
    handedOver: (to: string) => `${to} hosts now — handed over without a break.`,
    healed: (to: string) => `The network is whole again. ${to} hosts now.`,
    silent: (from: string, to: string) => `${from} fell silent. ${to} hosts now.`,
    crashed: (from: string, to: string) => `${from} went away. ${to} hosts now.`,
    nothingLost: "Nothing was lost.",
    otherSide: "The network is whole again, and the other side's game goes on.",
    undone: (seconds: number) =>
      `What was played here in the last ${seconds < 1.5 ? "second" : `${Math.round(seconds)} seconds`} is gone.`,
    gone: "gone"
  },

  halt: {
    program: "hostless",
    thisNode: "This node",
    startAgain: "Start hostless again, and open the address that it prints.",
    askThere: "Ask for the new address or code there, or open another player's page.",
    nobodyElse: "Nobody else was there, so the game has ended with it.",
    playOn: (names: string, many: number) => `${names} ${many === 1 ? "plays" : "play"} on.`,
    seatKept: (seconds: number) => `Your seat is kept there for ${seconds} s.`,
    seatGone: "Your seat has been given up. You can take another one.",
    ended: (node: string) => `${node} has ended`,
    endedHere: "hostless has ended on this machine",
    gone: (node: string) => `${node} is gone`,
    goneHere: "hostless is gone from this machine",
    noAnswer: "Nothing answers at this address any more.",
    networkBack: "Should the network be back, this page goes on by itself.",
    renewed: (node: string) => `${node} was started anew`,
    renewedBecause: "It has a new address, with a new key.",
    key: "This address lets nobody in",
    keyBecause: "Its key is of an earlier start, or a part of it is missing.",
    keyTodo: "Open the whole address that was printed last, with everything behind the #.",
    full: "No room for another screen",
    fullBecause: (node: string) => `${node} serves as many as it can.`,
    fullTodo: "Open another player's page. This one tries again by itself.",
    walled: "The game does not get through",
    walledBecause: (node: string) => `${node} is there, but its WebSocket does not get here.`,
    walledTodo: "A proxy or a filter on the way must let it pass. This page tries again by itself.",
    itsHost: "its host",
    behind: (host: string) => `Nothing of the game gets here from ${host}`,
    behindBecause: (events: number) =>
      `It is heard, but this node is ${events} events behind: large packets get lost on the way, as with some VPNs.`,
    behindTodo: "A smaller MTU helps there. Play goes on by itself as soon as they pass.",
    broker: "The message broker is away",
    brokerBecause: "Everybody reaches everybody through it, so all wait.",
    brokerTodo: "Nothing is lost. Play goes on by itself when it is back.",
    missing: (names: string) => `Waiting for ${names}`,
    missingBecause: (needed: number, of: number, here: number) =>
      `${needed} of ${of} are needed to go on, and ${here === 1 ? "only one is" : `${here} are`} here.`,
    missingTodo: "Nothing is lost. Play goes on by itself as soon as enough of them are back.",
    members: (here: number, of: number, needed: number) => `${here} of ${of} are here, ${needed} are needed`,
    forGood: "Are they gone for good?",
    isItCertain: (names: string) =>
      `Is it certain that ${names} will not be back? What was played there meanwhile will not count.`,
    goOnWithout: "Go on without them",
    wait: "Wait"
  },

  scenes: {
    none: (game: string) => `The scene of “${game}” is none: its module must export { game, mount } by default.`,
    notLoaded: (game: string, why: string) => `“${game}” brings no scene that could be loaded. ${why}`,
    nodeAway: "This page's node went away before it had sent the game. It is loaded as soon as the node answers again.",
    needsScene: "This game takes more than buttons can say: it needs a scene of its own.",
    press: "Space or a click",
    choose: "Choose below",
    somebody: "Somebody",
    leftPlayer: "A player who left"
  },

  gather: {
    goal: (points: number, rounds: number) =>
      `Gather gems, a point each, and dash into others to take theirs. Whoever holds five wears the crown: a point a second. ${points} points win the round, ${rounds} rounds the game.`,
    final: "Final",
    dash: "dash",
    have: (score: number, most: number) => `You have ${score} of ${most} points.`,
    robbed: "Robbed!",
    youCrown: "You wear the crown.",
    crown: (name: string) => `${name} wears the crown.`,
    youWin: (game: boolean) => `You win the ${game ? "game" : "round"}`,
    wins: (name: string, game: boolean) => `${name} wins the ${game ? "game" : "round"}`,
    gameWon: (rounds: number) => `with ${rounds} round${s(rounds)} · the next game begins in a moment`,
    roundWon: (rounds: number, most: number) => `${rounds} of ${most} rounds`
  },

  pong: {
    goal: (points: number) => `First to ${points} point${s(points)} wins the match.`,
    keysOfTwo: "↑ and ↓, or W and S, to move",
    keys: "Arrows, or WASD, to move along your side",
    players: "Players",
    points: "Points to win",
    absence: "Who stays away",
    botPlays: "bot plays",
    forfeits: "forfeits",
    you: "YOU",
    youScore: "You score.",
    nobodyScores: "Nobody scores.",
    scores: (name: string) => `${name} scores.`,
    have: (score: number, most: number) => `You have ${score} of ${most}.`,
    youWin: "You win",
    wins: (name: string) => `${name} wins`,
    othersLeft: "Everybody else has left"
  },

  raftian: {
    goal: "The last city standing takes the round.",
    keys: "Click a city, or press its number, to attack it",
    choose: "Choose a city to attack",
    onItsWay: "on its way",
    term: (term: number) => `TERM ${term}`,
    noLeader: "no leader",
    leads: (name: string) => `${name} leads`,
    committed: (index: number) => `committed up to ${index}`,
    own: (name: string) => `${name} (you)`,
    youStand: "Your city stands",
    stands: (name: string) => `${name} stands`,
    lastOf: (round: number, won: number) => `The last city of round ${round}${won > 1 ? ` · ${won} rounds won` : ""}`,
    cityFallen: "fallen",
    cityAway: "no answer",
    cityWaits: "next round",
    again: "Again",
    asked: "On its way",
    you: "You",
    /** Whom something is done to. */
    youToo: "you",
    hits: forms(" hits ", " hit "),
    damage: (damage: number, left: number) => `: −${damage}, ${left} left`,
    misses: forms(" comes too late for ", " come too late for "),
    falls: forms(" falls to ", " fall to "),
    fallen: forms(" has fallen", " have fallen"),
    void: "void",
    joined: forms(" founds a city", " have a city: choose another to attack"),
    away: forms(" does not answer", " do not answer"),
    back: forms(" is back", " are back"),
    left: forms(" has left", " have left"),
    won: forms(" is the last one standing", " are the last one standing"),
    calls: forms(" calls the next round", " call the next round"),
    brief: {
      joined: forms(" joins", " join"),
      away: forms(" is away", " are away"),
      back: forms(" is back", " are back"),
      left: forms(" leaves", " leave"),
      won: forms(" wins", " win"),
      again: forms(" asks for another", " ask for another")
    }
  }
}

export type Words = typeof english
