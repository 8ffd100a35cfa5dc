/** The text of each diagnosis in German. */
import type { Wording } from "./English.ts"

const addTurn = "Der Entwickler des Spiels kann das mit einem TURN-Server beheben."
const addTcp = "Der Entwickler des Spiels kann das mit einem TURN-Server über TCP beheben."
const otherNetwork = `Versuch es in einem anderen Netzwerk oder schalte dein VPN aus. ${addTurn}`
const addRelay =
  "Der Entwickler des Spiels muss einen TURN-Server oder „hostless meet“ bereitstellen oder den Nur-Relay-Modus ausschalten."

export const german: Wording = {
  cannotJoin: "Beitritt noch nicht möglich",
  somebody: "Unbekannt",
  cannotConnect: (peer) => `Keine Verbindung zu ${peer}.`,
  causes: {
    "other-version": [
      "Das Spiel wurde aktualisiert, und nicht alle haben dieselbe Version.",
      "Wer das Spiel vor der Aktualisierung geöffnet hat, muss es neu laden."
    ],
    "other-game": [
      "Jemand hat diese Einladung mit einem anderen Spiel geöffnet.",
      "Alle müssen den Link so öffnen, wie er verschickt wurde."
    ],
    "other-settings": [
      "Das Spiel läuft nicht bei allen mit denselben Einstellungen.",
      "Alle müssen das Spiel neu laden. Ein Server muss mit dem ganzen Link beitreten."
    ],
    "game-full": [
      "Das Spiel kann keine weiteren Geräte aufnehmen.",
      "Versuch es noch einmal, wenn jemand gegangen ist."
    ],
    "same-node": [
      "Dieselbe Person ist schon in einem anderen Tab oder auf einem anderen Gerät im Spiel.",
      "Schließe das Spiel dort oder öffne den Link in einem privaten Fenster."
    ],
    "not-admitted": [
      "Das Spiel ist gesperrt, oder die Person wurde entfernt.",
      "Wer das Spiel gestartet hat, kann es unter „Einladen“ entsperren."
    ],
    "handshake-failed": [
      "Die Verbindung steht, aber die beiden Geräte verstehen sich nicht.",
      "Alle müssen das Spiel neu laden."
    ],
    "no-webrtc-here": [
      "WebRTC ist in diesem Browser deaktiviert, aber das Spiel braucht es.",
      "Aktiviere es oder nimm einen anderen Browser. Der Entwickler des Spiels kann das mit „hostless meet“ beheben."
    ],
    "no-webrtc-there": [
      "WebRTC ist im Browser der Gegenseite deaktiviert, aber das Spiel braucht es.",
      "Bitte darum, einen anderen Browser zu nehmen. Der Entwickler des Spiels kann das mit „hostless meet“ beheben."
    ],
    "meeting-unreachable": [
      "Der Vermittlungsserver antwortet nicht. Neue Spieler können das Spiel deshalb nicht finden.",
      "Prüfe deine Internetverbindung. Wenn sie funktioniert, ist vielleicht der Server ausgefallen."
    ],
    "meeting-refused": [
      "Der Vermittlungsserver lehnt die Nachrichten dieses Spiels ab. Neue Spieler können es deshalb nicht finden.",
      "Versuch es später noch einmal. Der Entwickler des Spiels kann einen anderen Vermittlungsserver angeben."
    ],
    "meeting-rate-limited": [
      "Der Vermittlungsserver begrenzt deine Nachrichten. Neue Spieler finden das Spiel deshalb vielleicht nicht.",
      "Warte ein paar Minuten; das Spiel versucht es weiter. Der Entwickler kann einen anderen Vermittlungsserver angeben."
    ],
    "meeting-full": [
      "Der Vermittlungsserver ist voll oder hat keinen freien Platz für diesen Raum oder dein Netzwerk.",
      "Schließe andere Tabs des Spiels oder warte, bis jemand geht. Der Betreiber des Servers kann die Limits erhöhen."
    ],
    "meeting-misnamed": [
      "In den Einstellungen des Spiels steht eine ungültige Adresse für den Vermittlungsserver.",
      "Der Entwickler des Spiels muss sie korrigieren und kann sie mit „hostless doctor“ prüfen."
    ],
    "wrong-clock": [
      "Die Uhr dieses Geräts geht falsch. Der Vermittlungsserver lehnt deshalb seine Nachrichten ab.",
      "Lass Datum und Uhrzeit in den Einstellungen des Geräts automatisch stellen und lade das Spiel neu."
    ],
    nobody: [
      "Niemand sonst hat dieses Spiel geöffnet.",
      "Bitte die Person, die dich eingeladen hat, den Link zu öffnen, und prüfe, ob es ihr neuester ist."
    ],
    "no-answer": [
      "Die Gegenseite ist im Raum, antwortet aber nicht.",
      "Das Gerät ist vielleicht im Ruhezustand oder überlastet. Bitte darum, das Spiel neu zu öffnen."
    ],
    "too-slow": [
      "Die Verbindung über den Vermittlungsserver ist zu langsam oder bricht immer wieder ab.",
      "Vielleicht ist eines der Geräte oder Netzwerke überlastet. Schließe andere Tabs und Apps, oder versuche ein anderes Netzwerk."
    ],
    "overloaded-here": [
      "Dieses Gerät ist überlastet.",
      "Schließe andere Tabs und Apps. Das Spiel versucht weiter, sich zu verbinden."
    ],
    "overloaded-there": [
      "Das Gerät der Gegenseite ist überlastet.",
      "Bitte darum, andere Tabs und Apps zu schließen. Das Spiel versucht weiter, sich zu verbinden."
    ],
    "no-stun": [
      "Es ist kein STUN-Server angegeben. Spieler in verschiedenen Netzwerken finden deshalb keine Route zueinander.",
      "Spielt im selben Netzwerk oder bitte den Entwickler des Spiels, einen STUN-Server anzugeben. "
      + "Wenn ihr schon im selben Netzwerk seid, ist die Verbindung vielleicht nur langsam, oder eine Firewall blockiert sie."
    ],
    "stun-unreachable": [
      "Kein STUN-Server antwortet. Entweder sind die Server ausgefallen oder UDP ist auf beiden Seiten blockiert.",
      "Versuch es in einem anderen Netzwerk. Der Entwickler des Spiels kann die Server mit „hostless doctor“ prüfen."
    ],
    "udp-blocked-here": [
      "Dein Netzwerk scheint UDP zu blockieren: Der STUN-Server antwortet der Gegenseite, aber nicht dir.",
      `Versuch es in einem anderen Netzwerk oder schalte dein VPN aus. ${addTcp}`
    ],
    "udp-blocked-there": [
      "Das Netzwerk der Gegenseite scheint UDP zu blockieren: Der STUN-Server antwortet dir, aber nicht ihr.",
      `Bitte die Gegenseite, ein anderes Netzwerk zu versuchen. ${addTcp}`
    ],
    "strict-nat-both": [
      "Ihr seid beide hinter einem strikten NAT, das keine direkte Verbindung zulässt.",
      otherNetwork
    ],
    "strict-nat-here": [
      "Du bist hinter einem strikten NAT, und der Router oder die Firewall der Gegenseite lässt deine Pakete nicht durch.",
      otherNetwork
    ],
    "strict-nat-there": [
      "Die Gegenseite ist hinter einem strikten NAT, und dein Router oder deine Firewall lässt ihre Pakete nicht durch.",
      `Bitte die Gegenseite, ein anderes Netzwerk zu versuchen. ${addTurn}`
    ],
    "no-route": [
      "Es wurde keine direkte Route gefunden. Vielleicht ist ein striktes NAT oder eine Firewall im Weg.",
      otherNetwork
    ],
    "relay-only-here": [
      "Du bist im Nur-Relay-Modus, der deine IP-Adresse verbirgt, und es ist kein Relay verfügbar.",
      addRelay
    ],
    "relay-only-there": [
      "Die Gegenseite ist im Nur-Relay-Modus, der ihre IP-Adresse verbirgt, und es ist kein Relay verfügbar.",
      addRelay
    ],
    "credentials-failed": [
      "Die Zugangsdaten für den TURN-Server konnten nicht abgerufen werden.",
      "Versuch es später noch einmal. Der Entwickler des Spiels kann ihre URL mit „hostless doctor“ prüfen."
    ],
    "turn-refused": [
      "Der TURN-Server hat die Zugangsdaten abgelehnt oder ist ausgelastet.",
      "Lade das Spiel neu. Hilft das nicht, muss der Entwickler den Schlüssel und die Kontingente des TURN-Servers prüfen."
    ],
    "turn-unreachable": [
      "Der TURN-Server ist nicht erreichbar.",
      "Versuch es in einem anderen Netzwerk. Der Entwickler des Spiels kann den Server mit „hostless doctor“ prüfen."
    ],
    "turn-no-traffic": [
      "Der TURN-Server hat die Zugangsdaten angenommen, leitet aber keine Daten weiter.",
      "Der Entwickler des Spiels muss die öffentliche Adresse des TURN-Servers prüfen und seine Relay-Ports öffnen."
    ],
    "quota-used-up": [
      "Dieser Raum hat sein Datenkontingent beim Vermittlungsserver aufgebraucht.",
      "Versuch es später oder in einem anderen Netzwerk. Der Entwickler des Spiels kann das Kontingent erhöhen oder einen TURN-Server hinzufügen."
    ]
  },
  routes: { direct: "direkt", player: "über einen Spieler", turn: "über TURN", meet: "über Vermittlungsserver" },
  through: (player) => `über ${player}`
}
