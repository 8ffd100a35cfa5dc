/** All text on the page, in German. */
import type { Words } from "./English.ts"
import { forms } from "./forms.ts"

export const german: Words = {
  locale: "de",

  page: {
    connecting: "Verbindung wird hergestellt …",
    outlives: "Das Spiel läuft weiter, auch wenn der Host ausfällt.",
    outlivesWithThree: "Ab drei Personen läuft das Spiel weiter, auch wenn der Host ausfällt.",
    waitingForGame: "Warten auf das Spiel …",
    noDebugPanel: "Die Diagnose konnte nicht geladen werden. Lade die Seite neu.",
    playField: "Spielfeld",
    tools: "Seitenmenü",
    mute: "Ton aus",
    soundsOff: "Ton ist aus",
    soundsOn: "Ton ist an",
    join: "Mitspielen",
    playsNext: "Gleich bist du dran",
    leave: "Verlassen",
    noAnswer: "Dieser Knoten antwortet nicht."
  },

  replay: {
    watch: "Aufzeichnung ansehen",
    older: "Ältere Aufzeichnungen laden",
    drop: "… oder eine Datei auf diese Seite ziehen",
    close: "Schließen",
    timeLine: "Zeitleiste",
    back: "Einen Tick zurück",
    forth: "Einen Tick vor",
    pause: "Pause",
    play: "Abspielen",
    speed: "Tempo",
    playOn: "Ab hier selbst spielen",
    return: "Zurück zur Aufzeichnung",
    keys: "Leertaste: Pause · ← →: 5 s · Komma, Punkt: ein Tick · ↑ ↓: Tempo · P N: Markierungen",
    of: (room) => `Aufzeichnung von ${room}`,
    tick: (tick) => `Tick ${tick}`,
    as: (name) => `als ${name}`,
    playingOn: (name) => `Du spielst als ${name}. Die Aufzeichnung bleibt unverändert.`,
    marks: {
      joined: (name) => `${name} kommt dazu`,
      left: (name) => `${name} geht`,
      away: (name) => `${name} verliert die Verbindung`,
      point: (name) => `${name} punktet`,
      won: (name) => `${name} gewinnt`,
      crash: () => "Der Host stürzt ab, ein anderer Knoten übernimmt",
      silence: () => "Der Host antwortet nicht mehr, ein anderer Knoten übernimmt",
      handover: () => "Der Host übergibt an einen anderen Knoten",
      heal: () => "Getrennte Knoten sind wieder verbunden",
      start: () => "Das Match geht nach dem Ausfall aller Knoten weiter",
      gap: () => "Hier fehlt ein Teil der Aufzeichnung"
    }
  },

  trouble: {
    slow: "Die Festplatte ist langsam. Die letzten Augenblicke sind vielleicht noch nicht gespeichert.",
    stopped: "Schreiben auf die Festplatte nicht möglich. Das Spiel wird auf diesem Rechner nicht gespeichert.",
    differed:
      "Dieser Rechner war nicht mehr synchron und hat den Spielstand vom Host neu geladen. Details stehen im Log."
  },

  lobby: {
    automatic: "automatisch",
    name: "Name",
    namePlaceholder: "Dein Name",
    color: "Farbe",
    taken: (color) => `${color} (vergeben)`,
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
    newRoomInvalid: "Verwende höchstens 32 sichtbare Zeichen. Der Name darf nicht mit „replay--“ beginnen.",
    newRoomName: "Name des neuen Raums",
    newRoomPlaceholder: "Raumname",
    seats: (players, seatsMax) => `${players} von ${seatsMax}`,
    full: "voll",
    starting: "startet",
    playing: "läuft",
    paused: "pausiert",
    play: "Spielen",
    watch: "Nur zuschauen",
    continueAs: (name) => `Weiter als ${name}`,
    elsewhere: "In einem anderen Fenster geöffnet",
    elsewhereBecause: "Dein Platz wird jetzt in einem anderen Fenster oder auf einem anderen Gerät verwendet.",
    playHere: "Hier spielen",
    takeOther: "Als neuer Spieler beitreten"
  },

  refusals: {
    "full": "Dieser Raum ist voll.",
    "started": "Gerade läuft ein Match. Du bist beim nächsten dabei, wenn ein Platz frei ist.",
    "ended":
      "Dieser Raum wurde wegen eines Fehlers in den Spielregeln geschlossen. Sieh im Log des Knotens nach oder erstelle einen neuen Raum.",
    "refused": "Wegen eines Fehlers im Spiel kannst du diesem Raum nicht beitreten.",
    "closed": "Dieser Raum wurde geschlossen.",
    "expired": "Dieser Raum ist abgelaufen, weil zu lange niemand darin gespielt hat.",
    "migration":
      "Dieser Raum stammt aus einer älteren Version des Spiels und lässt sich nicht umwandeln. Der Grund steht im Log des Servers.",
    "unloadable":
      "Dieser Raum ist noch gespeichert, aber der Server kann ihn nicht laden. Der Grund steht im Log des Servers.",
    "locked": "Die Spielleitung hat diesen Raum gesperrt.",
    "removed": "Die Spielleitung hat dich aus diesem Raum entfernt.",
    "no-room": "Diesen Raum gibt es nicht mehr.",
    "too-many-rooms": "Es können keine weiteren Räume erstellt werden. Tritt einem vorhandenen bei.",
    "version": "Diese Seite und ihr Knoten haben verschiedene Versionen. Lade die Seite neu.",
    "token": "Dein Platz wird jetzt in einem anderen Fenster verwendet.",
    "address":
      "Dein Netzwerk hat sein Limit an Plätzen oder Räumen erreicht. Versuche es erneut, wenn dort jemand das Spiel verlässt."
  },

  scores: {
    title: "Punkte",
    won: "Siege",
    nobody: "Noch keine Spieler.",
    points: (score, most) => `${score} von ${most} Punkten`,
    roundsWon: (rounds) => rounds === 1 ? " Runde gewonnen" : " Runden gewonnen",
    you: "du",
    hosts: "Host",
    hostsTitle: "Der Rechner dieses Spielers ist der Host",
    bot: "Bot",
    away: "abwesend",
    pauses: "pausiert"
  },

  company: {
    alone: "Du bist noch allein. Lade jemanden ein.",
    aloneWithBots: "Du bist noch allein. Lade jemanden ein oder füge einen Bot hinzu.",
    addBot: "Bot hinzufügen",
    how: "Schwierigkeitsgrad des Bots",
    levels: { easy: "Leicht", medium: "Mittel", hard: "Schwer" },
    botLeft: (bot, player) => `${player} ist beigetreten, daher ist der Bot ${bot} gegangen.`,
    botHint: "Der Bot geht, sobald jemand beitritt."
  },

  invite: {
    button: "Einladen",
    title: "Spieler einladen",
    scan: "Scanne den Code mit einem Handy oder Tablet im selben Netzwerk oder öffne dort den Link.",
    code: "QR-Code des Einladungslinks",
    address: "Einladungslink",
    copy: "Kopieren",
    copied: "Kopiert",
    own: "Auf einem Rechner mit hostless genügt dieser Befehl:",
    close: "Schließen",
    local:
      "Handys und andere Rechner können nicht beitreten, weil dieser Knoten nur auf diesem Rechner erreichbar ist. Verbinde dich mit einem Netzwerk und starte hostless ohne --ip oder GAME_IP, um sie einzuladen.",
    localLink: "Dieser Link funktioniert hier in einem anderen Fenster:",
    localOwn: "In einem anderen Terminal auf diesem Rechner genügt dieser Befehl:"
  },

  charge: {
    open: "Raum verwalten",
    title: "Du leitest das Spiel",
    about: "Dieses Spiel wurde auf deinem Rechner gestartet. Alle Spieler sehen, was du hier änderst.",
    newName: (name) => `Neuer Name für ${name}`,
    rename: "Umbenennen",
    pause: "Pausieren",
    resume: "Fortsetzen",
    remove: "Entfernen",
    lock: "Raum sperren",
    unlock: "Raum entsperren",
    close: "Raum schließen",
    closeForSure: "Für alle schließen?",
    done: "Fertig",
    locked: "Der Raum ist gesperrt. Niemand kann mehr beitreten.",
    unlocked: "Der Raum ist wieder offen.",
    paused: (name) => `Die Spielleitung hat ${name} pausiert.`,
    resumed: (name) => `${name} spielt wieder mit.`,
    renamed: (before, after) => `${before} heißt jetzt ${after}.`,
    removed: (name) => `${name} wurde aus diesem Raum entfernt.`,
    youPause: "Die Spielleitung hat dich pausiert.",
    youPauseUntil: "Du kannst weiterspielen, sobald sie es erlaubt."
  },

  match: {
    playsNext: "Du schaust zu und spielst, sobald du an der Reihe bist.",
    watching: "Du schaust zu.",
    waitingForPlayers: "Warten auf Mitspieler.",
    waitingFor: (names) => `Warten auf ${names}`,
    waitingForPlayer: "freier Platz",
    waitingForOpponents: "Warten auf Gegner",
    ready: "Bereit?",
    isReady: "bereit",
    isYes: "ja",
    isRematch: "Revanche",
    iAmReady: "Ich bin bereit",
    rematch: "Revanche",
    notYet: "Noch nicht",
    away: "abwesend",
    won: "gewonnen",
    absent: (names) => `Das Match wurde nicht gestartet: keine Antwort von ${names}.`,
    asking: "Match wird gestartet",
    getReady: "Gleich geht es los",
    goingOn: "Gleich geht es weiter",
    countdown: (word, seconds) => `${word}: ${seconds}`,
    frozen: "Das Spiel ist für alle pausiert und geht an derselben Stelle weiter.",
    another: "Noch ein Match?"
  },

  host: {
    hosts: "ist der Host",
    none: "Zurzeit kein Host",
    notConnected: "Nicht verbunden",
    roundTrip: (time) => `Ping ${time}`,
    roundTripTitle: "Laufzeit von diesem Browser zum Host und zurück",
    or: "oder",
    toMove: "zum Bewegen",
    space: "Leertaste",
    toPress: (press) => `für ${press}`,
    pull: "Zum Bewegen irgendwo ziehen",
    tapToo: (press) => `. Für ${press} mit einem zweiten Finger tippen`,
    unanswered: ({ address, connects, here, name }) =>
      connects
        ? `${name} nimmt unter ${address} Verbindungen an, antwortet aber nicht. Vielleicht gehen große Pakete verloren, `
          + "was bei manchen VPNs vorkommt, oder der Rechner ist überlastet."
        : `${name} wurde unter ${address} gefunden, antwortet aber nicht. Erlaube Node.js in der dortigen Firewall oder `
          + `starte hostless dort mit --peer ${here}.`
  },

  nodes: {
    details: "Details",
    title: "Knoten",
    up: (up, of) => up === of ? `${up} online` : `${up} von ${of} online`,
    about: (cluster) => `Cluster „${cluster}“. Fällt der Host aus, übernimmt ein anderer dieser Knoten.`,
    raft: (term, voters, index) =>
      `Raft: Term ${term}, ${voters} ${
        voters === 1 ? "stimmberechtigter" : "stimmberechtigte"
      } Knoten, Commit-Index ${index}.`,
    node: "Knoten",
    role: "Rolle",
    epoch: "Epoche",
    roundTrip: "Ping",
    thisOne: "deiner",
    host: "Host",
    peer: "Peer",
    behind: (events) => `${events} im Rückstand`,
    suspect: "keine Antwort",
    stalled: "hängt",
    waiting: "wartet",
    down: "offline",
    reigns: "Bisherige Hosts",
    start: "Start",
    crash: "Absturz",
    silence: "Timeout",
    handover: "Übergabe",
    heal: "wieder verbunden"
  },

  members: {
    public: "offen",
    private: "privat",
    aboutPublic: "Der Cluster ist offen: Jeder in diesem Netzwerk kann beitreten und mitlesen.",
    aboutPrivate: "Der Cluster ist privat: Knoten brauchen eine Einladung, und ihre Verbindungen sind verschlüsselt.",
    open: "Knoten verwalten",
    title: "Du leitest diesen Cluster",
    unlocked:
      "Jeder Knoten mit der Einladung kann beitreten. Wenn du einen Knoten entfernst, wird der Cluster auch gesperrt.",
    locked: "Der Cluster ist gesperrt. Neue Knoten können auch mit der Einladung nicht beitreten.",
    lock: "Cluster sperren",
    unlock: "Cluster entsperren",
    removeForSure: "Endgültig entfernen?",
    removed: (names) => `Entfernt: ${names}`
  },

  evening: {
    title: "Diese Sitzung",
    won: (times) => times === 1 ? "1 Sieg" : `${times} Siege`,
    keep: "Als Bild speichern",
    of: (game) => `${game}: Ergebnisse`,
    order: "Sieger der Reihe nach",
    hostedBy: (hosts) => `Host: ${hosts}`
  },

  machines: {
    this: "Dieser Rechner",
    another: "Ein anderer Rechner",
    of: (player) => `Der Rechner von ${player}`,
    yours: (machine) => `${machine} (dein Knoten)`,
    slow: (name) => `Der Rechner von ${name} ist überlastet und zu langsam für das Spiel.`,
    slowOnes: (names) => `Die Rechner von ${names} sind überlastet und zu langsam für das Spiel.`
  },

  banner: {
    moving: (to) => `Verbindung verloren. Wechsel zu ${to} …`,
    lost: "Verbindung verloren. Neuer Versuch …",
    noBot: "Im Moment sind keine weiteren Bots möglich.",
    reconnecting: "Verbindung wird wiederhergestellt …",
    queued: (place, seconds) => `Du bist auf Platz ${place} der Warteschlange, noch etwa ${seconds} s.`,
    loading: (percent) => `Das Spiel wird geladen … ${percent} %`,
    weak: "Deine Verbindung ist schwach, deshalb kann das Spiel ruckeln.",
    seatKept: "Dein Platz bleibt kurze Zeit reserviert.",
    hostGone: "Der Host ist ausgefallen. Ein neuer wird gewählt …",
    seatLost: "Dein Platz ist in deiner Abwesenheit verfallen.",
    newSeat: "Du spielst jetzt auf einem neuen Platz, ohne deine bisherigen Punkte.",
    waitingFor: "Warten auf den Host …",
    noView: (host) => `${host} sendet gerade keine Daten.`,
    mayStall: "Das Spiel kann ruckeln. Es kann helfen, dort andere Programme zu schließen.",
    theHost: "Der Host",
    handedOver: (to) => `${to} hat ohne Unterbrechung als Host übernommen.`,
    healed: (to) => `Das Netzwerk ist wieder verbunden. ${to} ist jetzt der Host.`,
    cutOff: (to) => `Dein Knoten hatte keinen Kontakt zu den anderen. ${to} ist jetzt der Host.`,
    silent: (from, to) => `${from} antwortet nicht mehr. ${to} ist jetzt der Host.`,
    crashed: (from, to) => `${from} ist ausgefallen. ${to} ist jetzt der Host.`,
    nothingLost: "Es ist nichts verloren gegangen.",
    otherSide: "Es geht mit dem Spielstand eines anderen Knotens weiter.",
    undone: (seconds) =>
      seconds < 1.5
        ? "Die letzte hier gespielte Sekunde wurde verworfen."
        : `Die letzten ${Math.round(seconds)} hier gespielten Sekunden wurden verworfen.`,
    gone: "entfernt",
    rejoining: "Verbindung über einen anderen Knoten …",
    moved: (from, to) => `Verbindung zu ${from} verloren. Du bist jetzt mit ${to} verbunden.`
  },

  fault: {
    suspended: "Das Spiel ist pausiert",
    view: "Das Spiel kann nicht angezeigt werden",
    because: "Das Spiel selbst hat einen Fehler. Du hast nichts falsch gemacht.",
    wait: "Sobald der Fehler behoben ist, geht es an dieser Stelle weiter.",
    waitOrRestart:
      "Du kannst auf eine Korrektur warten oder neu anfangen. Ein Neuanfang setzt das Spiel für alle zurück.",
    restart: "Neu anfangen",
    notRestarted: "Das Spiel konnte nicht neu gestartet werden.",
    seatLater: "Du kannst mitspielen, sobald das Spiel weitergeht.",
    leave: "Raum verlassen"
  },
  halt: {
    program: "hostless",
    thisNode: "Dieser Knoten",
    startAgain: "Starte hostless neu und öffne den angezeigten Link.",
    askThere: "Lass dir einen neuen Link oder QR-Code geben oder öffne den Link eines anderen Spielers.",
    nobodyElse: "Es gab keine anderen Knoten, daher läuft das Spiel nicht weiter.",
    playOn: (names, many) => `${names} ${many === 1 ? "spielt" : "spielen"} weiter.`,
    seatKept: (seconds) => `Dein Platz bleibt noch ${seconds} s reserviert.`,
    matchSaved: "Das Match ist gespeichert.",
    restartHere: "Starte hostless mit demselben Datenverzeichnis neu. Diese Seite macht dann automatisch weiter.",
    awaitRestart: "Diese Seite macht automatisch weiter, sobald der Knoten wieder da ist.",
    seatSaved: "Dein Platz ist ebenfalls gespeichert.",
    seatSavedUnless: (seconds) =>
      `Dein Platz ist ebenfalls gespeichert, sofern die anderen Knoten nicht länger als ${seconds} s ohne dich weiterspielen.`,
    seatGone: "Dein Platz ist nicht mehr reserviert. Du kannst als neuer Spieler wieder beitreten.",
    ended: (node) => `${node} wurde beendet`,
    endedHere: "hostless wurde auf diesem Rechner beendet",
    gone: (node) => `${node} ist offline`,
    goneHere: "hostless läuft auf diesem Rechner nicht mehr",
    noAnswer: "Diese Adresse antwortet nicht.",
    networkBack: "Sobald das Netzwerk wieder da ist, verbindet sich diese Seite automatisch.",
    renewed: (node) => `${node} wurde neu gestartet`,
    renewedBecause: "Der alte Link funktioniert nicht mehr.",
    key: "Dieser Link ist ungültig",
    keyBecause: "Er ist unvollständig, oder hostless wurde inzwischen neu gestartet.",
    keyTodo: "Öffne den zuletzt von hostless angezeigten Link, einschließlich des Teils nach dem #.",
    full: "Zu viele Verbindungen",
    fullBecause: (node) => `${node} kann keine weiteren Clients annehmen.`,
    fullTodo: "Öffne den Link eines anderen Spielers oder warte, diese Seite versucht es weiter.",
    walled: "Die Verbindung wird blockiert",
    walledBecause: (node) => `${node} läuft, aber die WebSocket-Verbindung kommt nicht zustande.`,
    walledTodo: "Prüfe, ob dein Proxy oder deine Firewall WebSockets zulässt. Diese Seite versucht es weiter.",
    itsHost: "dem Host",
    behind: (host) => `Keine Spieldaten von ${host}`,
    behindBecause: (events) =>
      `Der Host ist erreichbar, aber diesem Knoten fehlen ${events} Ereignisse. Große Pakete gehen verloren, was bei manchen VPNs vorkommt.`,
    behindTodo: "Versuche es mit einer kleineren MTU. Das Spiel geht weiter, sobald die Pakete ankommen.",
    servers: "Die Spielserver sind nicht verfügbar",
    serversBecause: "Das Spiel ist pausiert, bis sie wieder da sind.",
    storageBecause: "Sie können das Spiel gerade nicht speichern, daher ist es so lange pausiert.",
    serversTodo: "Lass diese Seite geöffnet. Sie verbindet sich automatisch wieder.",
    broker: "Der Message-Broker ist nicht erreichbar",
    brokerBecause: "Alle Knoten kommunizieren über ihn, daher ist das Spiel pausiert.",
    brokerTodo: "Es ist nichts verloren gegangen. Das Spiel geht weiter, sobald der Broker wieder da ist.",
    supersededBecause: "Die Partie läuft mit einer neueren Version weiter, als der Knoten dieser Seite hat.",
    supersededTodo: "Starte diesen Knoten mit der neuen Version, oder öffne die Seite eines anderen.",
    updatingBecause: "Die Partie ist dort vielleicht mit der vorigen Version weitergegangen.",
    updated: "Das Spiel wurde aktualisiert",
    updatedBecause: "Diese Seite hat eine ältere Version.",
    updatedTodo: {
      reloading: "Die Seite wird neu geladen…",
      waiting: "Warten auf die neue Version…",
      stopped: "Die neue Version ließ sich nicht laden. Lade die Seite in ein paar Minuten neu."
    },
    updatingTodo: "Sie geht hier weiter, sobald dort die neue Version läuft.",
    missing: (names) => `Warten auf ${names}`,
    missingBecause: (needed, of, here) =>
      `Das Spiel braucht ${needed} von ${of} Knoten, aber nur ${here} ${here === 1 ? "ist" : "sind"} online.`,
    missingTodo: "Es ist nichts verloren gegangen. Das Spiel geht weiter, sobald genug Knoten wieder da sind.",
    members: (here, of, needed) => `${here} von ${of} Knoten online, ${needed} benötigt`,
    forGood: "Kommen sie nicht zurück?",
    isItCertain: (names) =>
      `Wirklich nicht mehr auf ${names} warten? Was dort inzwischen gespielt wurde, wird verworfen.`,
    continueWithout: "Ohne sie weiterspielen",
    wait: "Weiter warten"
  },

  demo: {
    title: "Failover-Demo",
    about: "Drei echte Prozesse spielen dieses Spiel. Lass den Host abstürzen und sieh zu, wie ein anderer übernimmt.",
    crash: "Host abschießen",
    host: "Host",
    standby: "bereit",
    down: "beendet",
    starting: "startet",
    failoverTime: "Umschaltzeit",
    checked: (inputs, host) => `Alle ${inputs} bestätigten Eingaben sind beim neuen Host (${host}) vorhanden.`,
    lost: "Es ist etwas verloren gegangen.",
    stopped: "Die Demo wurde beendet."
  },

  scenes: {
    imageBlocked:
      "Die Content Security Policy dieser Website blockiert Bilder, die das Spiel vielleicht braucht: img-src 'self' data: blob:",
    none: (game) => `Die Szene für „${game}“ ist ungültig: Ihr Default-Export muss { game, mount } sein.`,
    notLoaded: (game, why) => `Die Szene für „${game}“ konnte nicht geladen werden. ${why}`,
    nodeAway: "Die Verbindung ist beim Laden des Spiels abgebrochen. Es wird geladen, sobald der Knoten wieder da ist.",
    needsScene: "Dieses Spiel hat zu viele mögliche Eingaben für Schaltflächen. Es braucht eine eigene Szene.",
    press: "Leertaste drücken oder klicken",
    choose: "Wähle eine Aktion",
    somebody: "Jemand",
    leftPlayer: "Ein ehemaliger Spieler",
    failed: (why) => `Das Spiel konnte nicht dargestellt werden: ${why}`
  },

  gather: {
    goal: (points, rounds) =>
      `Sammle Edelsteine für je einen Punkt und ramme andere im Sprint, um ihre zu stehlen. Mit fünf Steinen trägst du die Krone, die einen Punkt pro Sekunde bringt. Mit ${points} Punkten gewinnst du die Runde, mit ${rounds} Runden das Spiel.`,
    final: "Finale",
    dash: "Sprint",
    have: (score, most) => `Du hast ${score} von ${most} Punkten.`,
    robbed: "Bestohlen!",
    youCrown: "Du trägst die Krone.",
    crown: (name) => `${name} trägt die Krone.`,
    youWin: (game) => game ? "Du gewinnst das Spiel" : "Du gewinnst die Runde",
    wins: (name, game) => `${name} gewinnt ${game ? "das Spiel" : "die Runde"}`,
    gameWon: (rounds) => `${rounds} ${rounds === 1 ? "Runde" : "Runden"} gewonnen · gleich beginnt das nächste Spiel`,
    roundWon: (rounds, most) => `${rounds} von ${most} Runden`
  },

  pong: {
    goal: (points) => `Wer zuerst ${points} ${points === 1 ? "Punkt" : "Punkte"} hat, gewinnt das Match.`,
    keysOfTwo: "↑ ↓ oder W S zum Bewegen",
    keys: "Pfeiltasten oder WASD zum Bewegen",
    players: "Spieler",
    points: "Punkte zum Sieg",
    absence: "Bei Verbindungsabbruch",
    lag: "Latenzausgleich",
    lagOn: "an",
    lagOff: "aus",
    botPlays: "Bot übernimmt",
    forfeits: "gilt als verloren",
    you: "DU",
    youScore: "Du punktest.",
    nobodyScores: "Niemand punktet.",
    scores: (name) => `${name} punktet.`,
    have: (score, most) => `Du hast ${score} von ${most}.`,
    youWin: "Du gewinnst",
    wins: (name) => `${name} gewinnt`,
    othersLeft: "Alle anderen sind gegangen"
  },

  raftian: {
    goal:
      "Eine Vorführung von Raft: Eine Mehrheit bestätigt jeden Zug. Die letzte verbliebene Stadt gewinnt die Runde.",
    keys: "Klicke auf eine Stadt oder drücke ihre Nummer, um sie anzugreifen",
    choose: "Wähle eine Stadt als Ziel",
    onItsWay: "ausstehend",
    term: (term) => `TERM ${term}`,
    noLeader: "kein Leader",
    leads: (name) => `Leader: ${name}`,
    committed: (index) => `Commit-Index ${index}`,
    own: (name) => `${name} (du)`,
    youStand: "Du gewinnst",
    stands: (name) => `${name} gewinnt`,
    lastOf: (round, won) => `Letzte Stadt in Runde ${round}${won > 1 ? ` · ${won} Runden gewonnen` : ""}`,
    cityFallen: "zerstört",
    cityAway: "offline",
    cityWaits: "nächste Runde",
    again: "Noch einmal",
    asked: "Startet …",
    you: "Du",
    youToo: "dich",
    hits: forms(" trifft ", " triffst "),
    damage: (damage, left) => `: −${damage}, noch ${left}`,
    misses: forms(" verfehlt ", " verfehlst "),
    falls: forms(" fällt durch ", " fällst durch "),
    fallen: forms(" ist gefallen", " bist gefallen"),
    void: "zu spät",
    joined: forms(" gründet eine Stadt", " hast eine Stadt. Wähle eine andere als Ziel"),
    away: forms(" ist offline", " bist offline"),
    back: forms(" ist wieder da", " bist wieder da"),
    left: forms(" ist gegangen", " bist gegangen"),
    won: forms(" hat die letzte Stadt", " hast die letzte Stadt"),
    calls: forms(" startet die nächste Runde", " startest die nächste Runde"),
    brief: {
      joined: forms(" kommt dazu", " kommst dazu"),
      away: forms(" ist offline", " bist offline"),
      back: forms(" ist zurück", " bist zurück"),
      left: forms(" geht", " gehst"),
      won: forms(" gewinnt", " gewinnst"),
      again: forms(" startet neu", " startest neu")
    },
    events: "SPIELVERLAUF"
  }
}
