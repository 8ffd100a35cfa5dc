/** The shell's text in German. */
import type { Words } from "./English.ts"

export const german: Words = {
  locale: "de-DE",
  start: "Spiel starten",
  onlyHere:
    "Diese Website hat keinen Vermittlungsserver. Deshalb können nur andere Tabs und Fenster dieses Browsers beitreten.",
  onlyThisComputer:
    "Diese Adresse funktioniert nur auf diesem Computer. Öffne die Website unter ihrer Netzwerkadresse, um andere einzuladen.",
  invite: "Einladen",
  inviteTitle: "Spieler einladen",
  share: "Verschick diesen Link oder lass den Code scannen. Wer ihn hat, kann beitreten.",
  code: "QR-Code des Einladungslinks",
  link: "Einladungslink",
  copy: "Kopieren",
  copied: "Kopiert",
  send: "Teilen…",
  openWindow: "Zweites Fenster öffnen",
  continue: "Weiter",
  close: "Schließen",
  connections: "Verbindungen zu anderen Spielern",
  notSaved:
    "Dieser Browser kann das Spiel nicht speichern. Wenn du die Seite schließt oder neu lädst, können dein Platz und deine letzten Züge verloren gehen.",
  reconnecting: "Verbindung wird wiederhergestellt…",
  cutOff:
    "Du erreichst die anderen nicht. Prüfe deine Internetverbindung. Deine Züge warten, bis du wieder verbunden bist.",
  secondTab:
    "Das Spiel war schon in einem anderen Tab offen, deshalb bist du hier neu dabei. Um deinen Platz zu behalten, schließe diesen Tab und nutze den anderen.",
  removed: "Die Spielleitung hat dich aus diesem Raum entfernt.",
  newHost: "Der Host hat gewechselt. Das Spiel geht weiter.",
  undone: (seconds) =>
    seconds < 1.5
      ? "Der letzte Moment des Spiels wurde rückgängig gemacht."
      : `Die letzten ${Math.round(seconds)} Sekunden des Spiels wurden rückgängig gemacht.`,
  undoneBecause: "Andere haben getrennt weitergespielt, und ihr Spielstand gilt.",
  fault: {
    suspended: "Das Spiel ist wegen eines Fehlers pausiert.",
    view: "Das Spiel kann wegen eines Fehlers nicht angezeigt werden.",
    wait: "Sobald der Fehler behoben ist, geht es an dieser Stelle weiter.",
    waitOrRestart:
      "Du kannst auf eine Korrektur warten oder neu anfangen. Ein Neuanfang setzt das Spiel für alle zurück.",
    restart: "Neu anfangen",
    notRestarted: "Das Spiel konnte nicht neu gestartet werden."
  },
  founding: "Das Spiel startet",
  returning: "Zurück ins Spiel",
  joining: "Du trittst dem Spiel bei",
  steps: {
    starting: "Spiel laden",
    contacting: "Vermittlungsserver kontaktieren",
    searching: "Spieler suchen",
    connecting: "Verbindung aufbauen",
    syncing: "Spielstand vom Host holen"
  },
  trying: "Die Suche läuft weiter. Du trittst automatisch bei.",
  startNew: "Neues Spiel starten",
  reload: "Neu laden",
  "no-relay": [
    "Problem mit dem Server",
    "Die Spieler finden sich über einen Vermittlungsserver, aber er antwortet nicht. Prüfe deine Internetverbindung."
  ],
  unreachable: [
    "Keine Verbindung",
    "Die anderen Spieler wurden gefunden, aber es kommt keine Verbindung zustande. Vielleicht blockiert eine Firewall oder ein VPN. Versuch es in einem anderen Netzwerk."
  ],
  refused: ["Beitritt nicht möglich", "Die Spielleitung hat dieses Spiel gesperrt oder dich entfernt."],
  "no-majority": ["Warten auf Spieler", "Nichts ist verloren. Das Spiel geht weiter, sobald genug Tabs geöffnet sind."],
  majority: (open, needed, of) =>
    `Das Spiel braucht ${needed} seiner ${of} Tabs, aber nur ${open} ${open === 1 ? "ist" : "sind"} geöffnet.`,
  forGood: "Kommen sie nicht zurück?",
  isItCertain: "Bist du sicher? Was in den geschlossenen Tabs inzwischen gespielt wurde, wird verworfen.",
  continueWithout: "Ohne sie weiterspielen",
  wait: "Weiter warten",
  invalid: [
    "Dieser Link ist ungültig",
    "Er ist unvollständig oder enthält einen Tippfehler. Lass ihn dir noch einmal schicken und kopiere ihn ganz."
  ],
  unsupported: ["WebRTC ist deaktiviert", "Dieses Spiel braucht WebRTC. Aktiviere es oder nimm einen anderen Browser."],
  stopped: "Das Spiel wurde beendet",

  about: "Spiel mit Freunden im Browser. Das Spiel läuft weiter, auch wenn der Host seinen Tab schließt.",
  aboutMajority:
    "Das Spiel läuft weiter, solange mehr als die Hälfte da ist. Erst ab drei Personen darf also eine fehlen.",
  name: "Dein Name",
  others: (count) => count === 1 ? "eine weitere Person" : `${count} weitere Personen`,
  invitedBy: (name) => `${name} hat dich eingeladen`,
  back: "Zurück",
  cancel: "Abbrechen",
  details: "Verbindungsdetails",
  leave: "Dieses Spiel verlassen",
  blocked: (directive) =>
    `Die Content Security Policy dieser Website blockiert das Spiel. Der Entwickler muss ${directive} erlauben.`,

  waiting: {
    title: (name) => `Warten auf ${name ?? "die anderen"}`,
    because: (name) =>
      `${
        name ?? "Die Person, die dich eingeladen hat,"
      } hat das Spiel gerade nicht geöffnet. Du trittst automatisch bei.`,
    others: (names) => `Ebenfalls hier: ${names}`,
    start: "Schon anfangen",
    later: "Die anderen können später mit demselben Link dazukommen."
  },
  otherMatch: {
    title: "Es gibt eine zweite Partie",
    because: (names) => `Unter diesem Link läuft noch eine Partie. Dabei: ${names}.`,
    warning: "Wenn du wechselst, lässt du diese Partie und deine Punkte zurück.",
    join: "Dorthin wechseln",
    stay: "Hier bleiben"
  },
  updated: {
    title: "Das Spiel wurde aktualisiert",
    here: "Jemand hat schon die neue Version. Lade neu, um zusammen zu spielen.",
    there: "Du hast die neue Version. Bitte die anderen, neu zu laden. Dann trittst du automatisch bei.",
    reloading: "Die Seite wird neu geladen…",
    waiting: "Warten auf die neue Version…",
    stopped: "Die neue Version ließ sich nicht laden. Lade die Seite in ein paar Minuten neu.",
    unmigrated:
      "Die neue Version kann eure Partie nicht fortsetzen. Sie bleibt gespeichert und kann weitergehen, sobald das Spiel korrigiert ist.",
    thereWhilePlaying: "Jemand hat eine ältere Version des Spiels und muss neu laden, um beizutreten.",
    unknown: "Nicht alle haben dieselbe Version. Alle müssen neu laden."
  },

  join: {
    open: "Mit Code beitreten",
    title: "Einem Spiel beitreten",
    how:
      "Bitte jemanden im Spiel, „Einladen“ und dann „Code zeigen“ zu drücken. Du kannst auch einen Einladungslink einfügen.",
    field: "Code oder Link",
    join: "Beitreten",
    looking: "Das Spiel wird gesucht…",
    checkTitle: "Vergleicht die Bilder",
    check:
      "Sag der anderen Person, was du hier siehst. Sie kann dich hereinlassen, wenn ihr Bildschirm dasselbe zeigt.",
    waiting: "Warte, bis du hereingelassen wirst…",
    problems: {
      malformed: "Ein Code hat sechs Buchstaben und Ziffern, zum Beispiel K7M-4QX.",
      damaged: "Dieser Link ist unvollständig oder enthält einen Tippfehler. Kopiere ihn noch einmal ganz.",
      unknown:
        "Niemand zeigt gerade diesen Code. Prüfe ihn auf Tippfehler oder warte hier, bis die andere Person wieder im Spiel ist.",
      expired: "Dieser Code ist abgelaufen. Bitte um einen neuen.",
      attempts: "Dieser Code wurde zu oft versucht. Bitte um einen neuen.",
      declined: "Die andere Person hat dich nicht hereingelassen.",
      offline: "Der Code lässt sich gerade nicht prüfen. Prüfe deine Internetverbindung."
    }
  },
  offer: {
    show: "Code zeigen",
    title: "Mit diesem Code beitreten",
    how: (place) =>
      `Deine Freunde öffnen ${
        place ?? "dieses Spiel"
      }, drücken „Mit Code beitreten“ und geben ihn ein. Er gilt zehn Minuten.`,
    asks: (name) => `${name ?? "Jemand"} möchte beitreten. Sind dort diese Bilder zu sehen?`,
    admit: "Ja, hereinlassen",
    decline: "Nein",
    expired: "Dieser Code ist abgelaufen.",
    attempts: "Dieser Code wurde zu oft versucht.",
    renew: "Neuen Code zeigen"
  },
  party: {
    title: "Spieler",
    you: (name) => `${name} (du)`,
    unnamed: "Gast",
    offline: "offline",
    remove: "Entfernen",
    removeName: (name) => `${name} entfernen`,
    forSure: "Endgültig entfernen?",
    lock: "Spiel sperren",
    unlock: "Spiel entsperren",
    locked: "Das Spiel ist gesperrt. Niemand kann neu beitreten.",
    moveWhy:
      "Die entfernte Person kennt diesen Link noch. Zieh mit den anderen zu einem neuen um, bevor du das Spiel entsperrst.",
    move: "Zu neuem Link umziehen",
    moved: "Das Spiel ist zu diesem neuen Link umgezogen und wieder offen.",
    leftBehind: (names) => `Schick ihn an alle, die nicht umziehen konnten: ${names}.`,
    hasMoved: "Das Spiel hat einen neuen Link. Nimm den unter „Einladen“, um später zurückzukommen.",
    failed: "Das hat nicht geklappt. Versuch es gleich noch einmal.",
    isOlder: "Diese Person war vor dir im Spiel und lässt sich nicht entfernen."
  }
}
