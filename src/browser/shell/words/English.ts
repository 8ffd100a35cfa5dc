/** The shell's text in English. The other languages must have the same keys. */

export const english = {
  locale: "en-GB",
  start: "Start a game",
  onlyHere: "This site has no meeting server, so only other tabs and windows of this browser can join.",
  onlyThisComputer: "This address works only on this computer. To invite others, open the site at its network address.",
  invite: "Invite",
  inviteTitle: "Invite players",
  share: "Send this link or let others scan the code. Anyone who has it can join.",
  code: "QR code of the invitation link",
  link: "Invitation link",
  copy: "Copy",
  copied: "Copied",
  send: "Share…",
  openWindow: "Open a second window",
  continue: "Continue",
  close: "Close",
  connections: "Connections to other players",
  notSaved:
    "This browser cannot save the game. If you close or reload the page, you may lose your seat and your latest moves.",
  reconnecting: "Reconnecting…",
  cutOff: "You cannot reach the other players. Check your internet connection. Your moves wait until you are back.",
  secondTab:
    "This game was already open in another tab, so you are a new player here. To keep your seat, close this tab and use the other one.",
  removed: "The moderator removed you from this room.",
  newHost: "The host has changed. The game continues.",
  undone: (seconds: number) =>
    seconds < 1.5
      ? "The last moment of play was undone."
      : `The last ${Math.round(seconds)} seconds of play were undone.`,
  undoneBecause: "Other players continued the game separately, and their version was kept.",
  fault: {
    suspended: "The game is paused because of an error.",
    view: "The game cannot be shown because of an error.",
    wait: "Play continues from here once the error is fixed.",
    waitOrRestart: "You can wait for a fix, or start again. Starting again resets the game for everyone.",
    restart: "Start again",
    notRestarted: "The game could not be started again."
  },
  founding: "Starting the game",
  returning: "Returning to the game",
  joining: "Joining the game",
  steps: {
    starting: "Loading the game",
    contacting: "Contacting the meeting server",
    searching: "Looking for players",
    connecting: "Connecting to them",
    syncing: "Catching up with the host"
  },
  trying: "Still trying. You will join automatically.",
  startNew: "Start a new game",
  reload: "Reload",
  "no-relay": [
    "Problem with the meeting server",
    "Players find each other through a meeting server, and it is not responding. Check your internet connection."
  ],
  unreachable: [
    "Cannot connect",
    "The other players were found, but no connection to them could be made. A firewall or VPN may be blocking it. Try another network."
  ],
  refused: ["You cannot join", "The moderator has locked this game or removed you from it."],
  "no-majority": ["Waiting for players", "Nothing has been lost. The game resumes when enough tabs are open again."],
  majority: (open: number, needed: number, of: number) =>
    `The game needs ${needed} of its ${of} tabs, but only ${open} ${open === 1 ? "is" : "are"} open.`,
  forGood: "Not coming back?",
  isItCertain: "Are you sure? Anything played in the closed tabs in the meantime will be discarded.",
  continueWithout: "Continue without them",
  wait: "Keep waiting",
  invalid: ["This link is not valid", "It is incomplete or has a typing error. Ask for it again, and copy all of it."],
  unsupported: ["WebRTC is turned off", "This game needs WebRTC. Turn it on, or use another browser."],
  stopped: "The game has stopped",

  about: "Play with friends in your browsers. The game keeps going even if the host closes their tab.",
  aboutMajority:
    "More than half of the players must be there. With three or more, the game keeps going when one leaves.",
  name: "Your name",
  others: (count: number) => count === 1 ? "another player" : `${count} other players`,
  invitedBy: (name: string) => `${name} has invited you`,
  back: "Back",
  cancel: "Cancel",
  details: "Connection details",
  leave: "Leave this game",
  blocked: (directive: string) =>
    `This site's Content Security Policy blocks the game. Its developer needs to allow ${directive}.`,

  waiting: {
    title: (name: string | null) => `Waiting for ${name ?? "your friend"}`,
    because: (name: string | null) =>
      `${name ?? "The player who invited you"} does not have the game open right now. You will join automatically.`,
    others: (names: string) => `Also waiting: ${names}`,
    start: "Start without them",
    later: "They can join you later with the same link."
  },
  otherMatch: {
    title: "There is another match",
    because: (names: string) => `A separate match is running on this link, with ${names}.`,
    warning: "If you join it, you leave this match and your score behind.",
    join: "Join them",
    stay: "Stay here"
  },
  updated: {
    title: "The game was updated",
    here: "Another player has the new version. Reload to play together.",
    there: "You have the new version. Ask the other players to reload, and you will join automatically.",
    reloading: "Reloading…",
    waiting: "Waiting for the new version to load…",
    stopped: "The new version did not load. Reload this page in a few minutes.",
    unmigrated:
      "The new version cannot continue your match. The match is still saved, and can continue once the game has been fixed.",
    thereWhilePlaying: "A player has an older version of the game, and must reload to join.",
    unknown: "Not all players have the same version. Everybody needs to reload."
  },

  join: {
    open: "Join with a code",
    title: "Join a game",
    how: "Ask a player to press Invite, then Show a code. You can also paste an invitation link.",
    field: "Code or link",
    join: "Join",
    looking: "Looking for the game…",
    checkTitle: "Compare the pictures",
    check: "Tell the other player what you see here. They can let you in if their screen shows the same.",
    waiting: "Waiting for them to let you in…",
    problems: {
      malformed: "A code has six letters and digits, such as K7M-4QX.",
      damaged: "This link is incomplete or has a typing error. Copy all of it again.",
      unknown:
        "Nobody is showing this code right now. Check it for typing errors, or wait here until your friend is back in the game.",
      expired: "This code has expired. Ask for a new one.",
      attempts: "This code has been tried too often. Ask for a new one.",
      declined: "The other player did not let you in.",
      offline: "The code cannot be checked right now. Check your internet connection."
    }
  },
  offer: {
    show: "Show a code",
    title: "Join with this code",
    how: (place: string | null) =>
      `Your friends open ${place ?? "this game"}, press “Join with a code” and type it. It lasts ten minutes.`,
    asks: (name: string | null) => `${name ?? "Someone"} wants to join. Do they see these pictures?`,
    admit: "Yes, let them in",
    decline: "No",
    expired: "This code has expired.",
    attempts: "This code has been tried too often.",
    renew: "Show a new code"
  },
  party: {
    title: "Players",
    you: (name: string) => `${name} (you)`,
    unnamed: "Guest",
    offline: "offline",
    remove: "Remove",
    removeName: (name: string) => `Remove ${name}`,
    forSure: "Remove for good?",
    lock: "Lock the game",
    unlock: "Unlock the game",
    locked: "The game is locked. No new players can join.",
    moveWhy:
      "The player you removed still knows this link. Move everybody else to a new one before you unlock the game.",
    move: "Move to a new link",
    moved: "The game has moved to this new link, and is open again.",
    leftBehind: (names: string) => `Send it to ${names}, who could not be moved.`,
    hasMoved: "The game has moved to a new link. To return later, use the one under Invite.",
    failed: "That did not work. Try again in a moment.",
    isOlder: "This player was in the game before you, and cannot be removed."
  }
}

export type Words = typeof english
