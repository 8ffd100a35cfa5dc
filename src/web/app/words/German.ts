/** Everything that the page says, in German. */
import type { Words } from "./English.ts"
import { forms } from "./forms.ts"

export const german: Words = {
  locale: "de",

  page: {
    connecting: "Verbinde …",
    outlives: "Das Spiel geht weiter, auch wenn sein Host geht.",
    waitingForGame: "Warte auf das Spiel …",
    playField: "Das Spielfeld",
    tools: "Seite",
    mute: "Ton aus",
    soundsOff: "Der Ton ist aus",
    soundsOn: "Der Ton ist an",
    join: "Mitspielen",
    playsNext: "Du spielst im nächsten Match mit",
    leave: "Verlassen",
    noAnswer: "Dieser Knoten antwortet nicht."
  },

  replay: {
    watch: "Aufzeichnung ansehen",
    drop: "… oder eine Datei auf diese Seite ziehen",
    close: "Schließen",
    timeLine: "Zeitleiste",
    back: "Einen Takt zurück",
    forth: "Einen Takt vor",
    pause: "Anhalten",
    play: "Abspielen",
    speed: "Tempo",
    playOn: "Ab hier weiterspielen",
    return: "Zurück zur Aufzeichnung",
    keys: "Leertaste hält an · ← → 5 s · , . ein Takt · ↑ ↓ Tempo · P N Marken",
    of: (room) => `Aufzeichnung von ${room}`,
    tick: (tick) => `Takt ${tick}`,
    as: (name) => `als ${name}`,
    playingOn: (name) => `${name} spielt ab hier weiter. Die Aufzeichnung bleibt, wie sie ist.`,
    marks: {
      joined: (name) => `${name} kommt dazu`,
      left: (name) => `${name} geht`,
      away: (name) => `${name} fällt aus`,
      point: (name) => `${name} punktet`,
      won: (name) => `${name} gewinnt`,
      crash: () => "Der Host fällt aus, ein anderer macht weiter",
      silence: () => "Der Host verstummt, ein anderer macht weiter",
      handover: () => "Der Host übergibt",
      heal: () => "Ein geteiltes Netz findet zusammen",
      start: () => "Alle waren aus, das Spiel geht weiter",
      gap: () => "Hier springt die Aufzeichnung"
    }
  },

  trouble: {
    slow: "Die Platte dieses Rechners ist langsam: Die letzten Momente sind vielleicht noch nicht gespeichert.",
    stopped:
      "Die Platte dieses Rechners nimmt nichts mehr an: Das Spiel geht weiter, wird hier aber nicht gespeichert.",
    differed:
      "Dieser Rechner hatte einen anderen Stand berechnet als der Host und hat dessen Stand übernommen. Sein Log sagt, wo."
  },

  lobby: {
    name: "Name",
    namePlaceholder: "Wie heißt du?",
    color: "Farbe",
    taken: (color) => `${color}, vergeben`,
    colors: {
      "#e8503a": "Zinnober",
      "#f28a2e": "Mandarine",
      "#8a9a3b": "Moos",
      "#3fa35b": "Laub",
      "#1fa39a": "Lagune",
      "#3f9bdc": "Himmel",
      "#4a63d8": "Kobalt",
      "#8257d4": "Violett",
      "#c24fb8": "Orchidee",
      "#ea5f8b": "Rose",
      "#a8694a": "Ton",
      "#70809a": "Schiefer"
    },
    room: "Raum",
    newRoom: "Neuer Raum",
    newRoomName: "Name des neuen Raums",
    newRoomPlaceholder: "sein Name",
    seats: (players, seatsMax) => `${players} von ${seatsMax}`,
    full: "voll",
    starting: "beginnt",
    playing: "spielt",
    paused: "pausiert",
    play: "Spielen",
    watch: "Nur zuschauen",
    goOnAs: (name) => `Weiter als ${name}`,
    elsewhere: "Anderswo gespielt",
    elsewhereBecause: "Dieser Platz wird jetzt in einem anderen Fenster gespielt.",
    playHere: "Hier spielen",
    takeOther: "Einen anderen Platz nehmen"
  },

  refusals: {
    "full": "Alle Plätze dieses Raums sind besetzt.",
    "started": "Es läuft ein Match: Du bist im nächsten dabei, wenn ein Platz frei ist.",
    "ended":
      "Die Regeln dieses Spiels haben versagt, deshalb ist der Raum zu Ende: Im Protokoll seines Knotens steht, wo. Spiele in einem neuen weiter.",
    "closed": "Die Spielleitung hat diesen Raum geschlossen.",
    "locked": "Die Spielleitung lässt niemanden mehr in diesen Raum.",
    "removed": "Die Spielleitung hat dich aus diesem Raum entfernt.",
    "no-room": "Diesen Raum gibt es nicht mehr.",
    "too-many-rooms": "Mehr Räume gehen hier nicht: Spiele in einem der vorhandenen.",
    "version": "Diese Seite und ihr Knoten sprechen verschiedene Versionen: Lade die Seite neu.",
    "token": "Dieser Platz wird jetzt in einem anderen Fenster gespielt.",
    "address":
      "Dein Netzwerk hat hier so viele Plätze oder Räume, wie eines haben darf: Spiele, wenn dort jemand gegangen ist."
  },

  scores: {
    title: "Punkte",
    won: "Siege",
    nobody: "Noch spielt niemand.",
    points: (score, most) => `${score} von ${most} Punkten`,
    roundsWon: (rounds) => rounds === 1 ? " Runde gewonnen" : " Runden gewonnen",
    you: "du",
    hosts: "Host",
    hostsTitle: "Das Spiel läuft auf dem Rechner dieses Spielers",
    bot: "Bot",
    away: "weg",
    pauses: "pausiert"
  },

  company: {
    alone: "Du bist allein hier. Lade jemanden ein.",
    aloneWithBots: "Du bist allein hier. Lade jemanden ein, oder spiele gegen das Programm.",
    addBot: "Bot dazuholen",
    how: "Wie gut er spielt",
    levels: { easy: "Leicht", medium: "Mittel", hard: "Schwer" }
  },

  invite: {
    button: "Einladen",
    title: "Zusammen spielen",
    scan: "Scanne das mit einem Telefon oder Tablet im selben Netz, oder öffne dort die Adresse.",
    code: "QR-Code mit der Adresse dieser Seite",
    address: "Die Adresse dieses Spiels",
    copy: "Kopieren",
    copied: "Kopiert",
    own: "Ein Rechner mit hostless spielt von selbst mit:",
    close: "Schließen"
  },

  charge: {
    open: "Spieler und Raum",
    title: "Du leitest das Spiel",
    about: "Dieses Spiel hat an deinem Rechner begonnen. Alle erfahren, was du hier tust.",
    newName: (name) => `Ein neuer Name für ${name}`,
    rename: "Umbenennen",
    pause: "Pause",
    goOn: "Weiter",
    remove: "Entfernen",
    lock: "Niemanden mehr hereinlassen",
    unlock: "Wieder andere hereinlassen",
    close: "Raum schließen",
    closeForSure: "Für alle schließen?",
    done: "Fertig",
    locked: "Der Raum ist zu: Niemand bekommt mehr einen Platz.",
    unlocked: "Der Raum ist wieder offen.",
    paused: (name) => `${name} muss pausieren.`,
    resumed: (name) => `${name} spielt wieder mit.`,
    renamed: (before, after) => `${before} heißt jetzt ${after}.`,
    removed: (name) => `${name} wurde aus diesem Raum entfernt.`,
    youPause: "Du musst pausieren.",
    youPauseUntil: "Die Spielleitung lässt dich wieder weiterspielen."
  },

  match: {
    watching: "Du schaust zu.",
    waitingForPlayers: "Warte auf Mitspieler.",
    waitingFor: (names) => `Warte auf ${names}`,
    waitingForPlayer: "wartet auf jemanden",
    waitingForOpponents: "Warte auf Gegner",
    ready: "Bereit?",
    isReady: "bereit",
    isYes: "ja",
    isRematch: "Revanche",
    iAmReady: "Ich bin bereit",
    rematch: "Revanche",
    notYet: "Doch noch nicht",
    away: "weg",
    won: "gewonnen",
    absent: (names) => `Keine Antwort von ${names}, deshalb hat niemand begonnen.`,
    asking: "Alle werden gefragt",
    getReady: "Gleich geht es los",
    goingOn: "Gleich geht es weiter",
    countdown: (word, seconds) => `${word}: ${seconds}`,
    frozen: "Das Spiel steht für alle still und geht genau dort weiter.",
    another: "Noch ein Match?"
  },

  host: {
    hosts: "ist Host",
    none: "Gerade kein Host",
    notConnected: "Nicht verbunden",
    roundTrip: (time) => `Ping ${time}`,
    roundTripTitle: "Von diesem Bildschirm zum Host und zurück",
    or: "oder",
    toMove: "zum Bewegen",
    space: "Leertaste",
    toPress: (press) => `für ${press}`,
    pull: "Irgendwo berühren und ziehen",
    tapToo: (press) => `; mit einem zweiten Finger tippen für ${press}`,
    unanswered: ({ address, connects, here, name }) =>
      connects
        ? `${name} nimmt bei ${address} Verbindungen an, antwortet aber nicht: Auf dem Weg dorthin gehen vielleicht große `
          + "Pakete verloren, wie bei manchen VPNs, oder der Rechner ist weit überlastet."
        : `${name} meldet sich von ${address}, antwortet dort aber nicht: Ist da eine Firewall? Lass Node.js durch, oder starte `
          + `hostless dort mit --peer ${here}.`
  },

  nodes: {
    title: "Knoten",
    up: (up, of) => up === of ? `${up} da` : `${up} von ${of} da`,
    about: (cluster) => `Cluster „${cluster}“. Jeder von ihnen kann Host sein; das Spiel geht weiter, wenn einer geht.`,
    raft: (term, voters, index) =>
      `Raft: Amtszeit ${term}, ${voters} ${voters === 1 ? "Stimme" : "Stimmen"}, Log festgeschrieben bis ${index}.`,
    node: "Knoten",
    role: "Rolle",
    epoch: "Epoche",
    roundTrip: "Hin und zurück",
    thisOne: "dieser",
    host: "Host",
    peer: "Peer",
    behind: (events) => `${events} zurück`,
    suspect: "stumm",
    stalled: "hängt",
    waiting: "wartet",
    down: "weg",
    reigns: "Hosts, seit du da bist",
    start: "Beginn",
    crash: "Absturz",
    silence: "Stille",
    handover: "Übergabe",
    heal: "geheilt"
  },

  evening: {
    title: "Dieser Abend",
    won: (times) => times === 1 ? "1 Sieg" : `${times} Siege`,
    keep: "Als Bild behalten",
    of: (game) => `Ein Abend mit ${game}`,
    order: "In dieser Reihenfolge",
    hostedBy: (hosts) => `Host: ${hosts}`
  },

  machines: {
    this: "Dieser Rechner",
    of: (player) => `Der Rechner von ${player}`,
    yours: (machine) => `${machine}, auf dem du spielst,`,
    slow: (name) => `Der Rechner von ${name} hat zu viel zu tun und ist zu langsam für das Spiel.`,
    slowOnes: (names) => `Die Rechner von ${names} haben zu viel zu tun und sind zu langsam für das Spiel.`
  },

  banner: {
    moving: (to) => `Dieser Knoten ist weg. Umzug zu ${to} …`,
    seatComes: "Dein Platz zieht mit um.",
    lost: "Die Verbindung zu diesem Knoten ist weg. Neuer Versuch …",
    seatKept: "Dein Platz bleibt dir eine Weile.",
    hostGone: "Der Host ist weg. Ein neuer wird gesucht …",
    allKept: "Dein Platz und der Punktestand bleiben.",
    waitingFor: (host) => `Warte auf: ${host} …`,
    noView: "Seit einem Moment kommt kein Bild.",
    mayStall: "Das Spiel kann stocken. Es hilft, dort andere Programme zu schließen.",
    theHost: "Der Host",
    handedOver: (to) => `${to} ist jetzt Host — ohne Unterbrechung übergeben.`,
    healed: (to) => `Das Netz ist wieder ganz. ${to} ist jetzt Host.`,
    silent: (from, to) => `${from} ist verstummt. ${to} ist jetzt Host.`,
    crashed: (from, to) => `${from} ist weg. ${to} ist jetzt Host.`,
    nothingLost: "Nichts ging verloren.",
    otherSide: "Das Netz ist wieder ganz, und das Spiel der anderen Seite geht weiter.",
    undone: (seconds) =>
      seconds < 1.5
        ? "Die letzte Sekunde, die hier gespielt wurde, ist weg."
        : `Die letzten ${Math.round(seconds)} Sekunden, die hier gespielt wurden, sind weg.`,
    gone: "weg"
  },

  halt: {
    program: "hostless",
    thisNode: "Dieser Knoten",
    startAgain: "Starte hostless neu und öffne die Adresse, die es ausgibt.",
    askThere: "Frag dort nach der neuen Adresse oder dem Code, oder öffne die Seite eines anderen Spielers.",
    nobodyElse: "Sonst war niemand da, also ist auch das Spiel zu Ende.",
    playOn: (names, many) => `${names} ${many === 1 ? "spielt" : "spielen"} weiter.`,
    seatKept: (seconds) => `Dein Platz bleibt dir dort noch ${seconds} s.`,
    seatGone: "Dein Platz wurde aufgegeben. Du kannst einen neuen nehmen.",
    ended: (node) => `${node} wurde beendet`,
    endedHere: "hostless wurde auf diesem Rechner beendet",
    gone: (node) => `${node} ist weg`,
    goneHere: "hostless läuft auf diesem Rechner nicht mehr",
    noAnswer: "An dieser Adresse antwortet nichts mehr.",
    networkBack: "Kommt das Netz wieder, geht diese Seite von selbst weiter.",
    renewed: (node) => `${node} wurde neu gestartet`,
    renewedBecause: "Es gibt eine neue Adresse mit einem neuen Schlüssel.",
    key: "Mit dieser Adresse kommt niemand herein",
    keyBecause: "Ihr Schlüssel ist von einem früheren Start, oder ein Teil davon fehlt.",
    keyTodo: "Öffne die ganze Adresse, die zuletzt ausgegeben wurde, mit allem hinter dem #.",
    full: "Kein Platz für noch einen Bildschirm",
    fullBecause: (node) => `${node} versorgt so viele, wie es geht.`,
    fullTodo: "Öffne die Seite eines anderen Spielers. Diese hier versucht es von selbst wieder.",
    walled: "Das Spiel kommt nicht durch",
    walledBecause: (node) => `${node} ist da, aber sein WebSocket kommt hier nicht an.`,
    walledTodo: "Ein Proxy oder Filter auf dem Weg muss ihn durchlassen. Diese Seite versucht es von selbst wieder.",
    itsHost: "seinem Host",
    behind: (host) => `Vom Spiel kommt hier nichts an (Host: ${host})`,
    behindBecause: (events) =>
      `Der Host ist zu hören, aber diesem Knoten fehlen ${events} Ereignisse: Große Pakete gehen unterwegs verloren, wie bei `
      + "manchen VPNs.",
    behindTodo: "Dort hilft eine kleinere MTU. Das Spiel geht von selbst weiter, sobald sie durchkommen.",
    broker: "Der Message-Broker ist weg",
    brokerBecause: "Alle erreichen einander über ihn, also warten alle.",
    brokerTodo: "Nichts ist verloren. Das Spiel geht von selbst weiter, wenn er wieder da ist.",
    missing: (names) => `Warte auf ${names}`,
    missingBecause: (needed, of, here) =>
      `Zum Weiterspielen braucht es ${needed} von ${of}, und hier ${here === 1 ? "ist nur einer" : `sind ${here}`}.`,
    missingTodo: "Nichts ist verloren. Das Spiel geht von selbst weiter, sobald genug wieder da sind.",
    members: (here, of, needed) => `${here} von ${of} sind da, ${needed} werden gebraucht`,
    forGood: "Sind sie für immer weg?",
    isItCertain: (names) =>
      `Ist sicher, dass ${names} nicht wiederkommen? Was dort inzwischen gespielt wurde, zählt dann nicht.`,
    goOnWithout: "Ohne sie weiterspielen",
    wait: "Warten"
  },

  scenes: {
    none: (game) => `Die Szene von „${game}“ ist keine: Ihr Modul muss { game, mount } als default exportieren.`,
    notLoaded: (game, why) => `„${game}“ bringt keine Szene mit, die sich laden ließ. ${why}`,
    nodeAway:
      "Der Knoten dieser Seite ging weg, bevor er das Spiel gesendet hatte. Es lädt, sobald er wieder antwortet.",
    needsScene: "Für dieses Spiel reichen Knöpfe nicht: Es braucht eine eigene Szene.",
    press: "Leertaste oder Klick",
    choose: "Wähle unten",
    somebody: "Jemand",
    leftPlayer: "Jemand, der schon weg ist,"
  },

  gather: {
    goal: (points, rounds) =>
      `Sammle Steine, je einen Punkt, und nimm anderen mit einem Sprint ihre weg. Wer fünf hält, trägt die Krone: ein Punkt pro Sekunde. ${points} Punkte gewinnen die Runde, ${rounds} Runden das Spiel.`,
    final: "Finale",
    dash: "Sprint",
    have: (score, most) => `Du hast ${score} von ${most} Punkten.`,
    robbed: "Beraubt!",
    youCrown: "Du trägst die Krone.",
    crown: (name) => `${name} trägt die Krone.`,
    youWin: (game) => game ? "Du gewinnst das Spiel" : "Du gewinnst die Runde",
    wins: (name, game) => `${name} gewinnt ${game ? "das Spiel" : "die Runde"}`,
    gameWon: (rounds) => `mit ${rounds} ${rounds === 1 ? "Runde" : "Runden"} · gleich beginnt das nächste Spiel`,
    roundWon: (rounds, most) => `${rounds} von ${most} Runden`
  },

  pong: {
    goal: (points) => `Wer zuerst ${points} ${points === 1 ? "Punkt" : "Punkte"} hat, gewinnt das Match.`,
    keysOfTwo: "↑ und ↓, oder W und S, zum Bewegen",
    keys: "Pfeile, oder WASD, bewegen dich an deiner Seite",
    players: "Spieler",
    points: "Punkte zum Sieg",
    absence: "Wer wegbleibt",
    botPlays: "Bot spielt",
    forfeits: "verliert",
    you: "DU",
    youScore: "Du triffst.",
    nobodyScores: "Niemand trifft.",
    scores: (name) => `${name} trifft.`,
    have: (score, most) => `Du hast ${score} von ${most}.`,
    youWin: "Du gewinnst",
    wins: (name) => `${name} gewinnt`,
    othersLeft: "Alle anderen sind gegangen"
  },

  raftian: {
    goal: "Die letzte Stadt, die steht, gewinnt die Runde.",
    keys: "Klicke eine Stadt an, oder drücke ihre Nummer, um sie anzugreifen",
    choose: "Wähle eine Stadt zum Angriff",
    onItsWay: "unterwegs",
    term: (term) => `AMTSZEIT ${term}`,
    noLeader: "niemand führt",
    leads: (name) => `${name} führt`,
    committed: (index) => `festgeschrieben bis ${index}`,
    own: (name) => `${name} (du)`,
    youStand: "Deine Stadt steht",
    stands: (name) => `${name} steht`,
    lastOf: (round, won) => `Die letzte Stadt der Runde ${round}${won > 1 ? ` · ${won} Runden gewonnen` : ""}`,
    cityFallen: "gefallen",
    cityAway: "keine Antwort",
    cityWaits: "nächste Runde",
    again: "Nochmal",
    asked: "Unterwegs",
    you: "Du",
    youToo: "dich",
    hits: forms(" trifft ", " triffst "),
    damage: (damage, left) => `: −${damage}, noch ${left}`,
    misses: forms(" kommt zu spät für ", " kommst zu spät für "),
    falls: forms(" fällt durch ", " fällst durch "),
    fallen: forms(" ist gefallen", " bist gefallen"),
    void: "nichts",
    joined: forms(" gründet eine Stadt", " hast eine Stadt: Wähle eine andere zum Angriff"),
    away: forms(" antwortet nicht", " antwortest nicht"),
    back: forms(" ist wieder da", " bist wieder da"),
    left: forms(" ist gegangen", " bist gegangen"),
    won: forms(" steht als Letzte noch", " stehst als Letzte noch"),
    calls: forms(" ruft zur nächsten Runde", " rufst zur nächsten Runde"),
    brief: {
      joined: forms(" kommt dazu", " kommst dazu"),
      away: forms(" ist weg", " bist weg"),
      back: forms(" ist zurück", " bist zurück"),
      left: forms(" geht", " gehst"),
      won: forms(" gewinnt", " gewinnst"),
      again: forms(" will nochmal", " willst nochmal")
    }
  }
}
