/** The shell's text in the browser's preferred language, falling back to English. */
import { inLanguage } from "../../core/Language.ts"

const english = {
  locale: "en-GB",
  about: "Play with friends in your browsers. The game keeps going even if the host closes their tab.",
  start: "Start a game",
  haveLink: "Invited? Open the link that you received.",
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
  newHost: "The host has changed. The game continues.",
  undone: (seconds: number) =>
    seconds < 1.5
      ? "The last moment of play was undone."
      : `The last ${Math.round(seconds)} seconds of play were undone.`,
  undoneBecause: "Other players continued the game separately, and their version was kept.",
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
  nobody: ["Nobody is here", "No host has this game open. Ask the person who invited you to open the link."],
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
  goOnWithout: "Continue without them",
  wait: "Keep waiting",
  invalid: ["This link is not valid", "It is incomplete or has a typing error. Ask for it again, and copy all of it."],
  unsupported: ["WebRTC is turned off", "This game needs WebRTC. Turn it on, or use another browser."],
  stopped: "The game has stopped"
}

const german: typeof english = {
  locale: "de-DE",
  about: "Spiel mit Freunden im Browser. Das Spiel läuft weiter, auch wenn der Host seinen Tab schließt.",
  start: "Spiel starten",
  haveLink: "Du wurdest eingeladen? Öffne den Link, den du bekommen hast.",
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
  newHost: "Der Host hat gewechselt. Das Spiel geht weiter.",
  undone: (seconds) =>
    seconds < 1.5
      ? "Der letzte Moment des Spiels wurde rückgängig gemacht."
      : `Die letzten ${Math.round(seconds)} Sekunden des Spiels wurden rückgängig gemacht.`,
  undoneBecause: "Andere haben getrennt weitergespielt, und ihr Spielstand gilt.",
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
  nobody: [
    "Niemand ist da",
    "Kein Host hat dieses Spiel geöffnet. Bitte die Person, die dich eingeladen hat, den Link zu öffnen."
  ],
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
  goOnWithout: "Ohne sie weiterspielen",
  wait: "Weiter warten",
  invalid: [
    "Dieser Link ist ungültig",
    "Er ist unvollständig oder enthält einen Tippfehler. Lass ihn dir noch einmal schicken und kopiere ihn ganz."
  ],
  unsupported: ["WebRTC ist deaktiviert", "Dieses Spiel braucht WebRTC. Aktiviere es oder nimm einen anderen Browser."],
  stopped: "Das Spiel wurde beendet"
}

const spanish: typeof english = {
  locale: "es-ES",
  about: "Juega con tus amigos en el navegador. La partida continúa aunque el anfitrión cierre su pestaña.",
  start: "Empezar una partida",
  haveLink: "¿Te han invitado? Abre el enlace que has recibido.",
  onlyHere:
    "Este sitio no tiene servidor de encuentro, así que solo pueden unirse otras pestañas y ventanas de este navegador.",
  onlyThisComputer:
    "Esta dirección solo funciona en este ordenador. Para invitar a otros, abre el sitio con su dirección de red.",
  invite: "Invitar",
  inviteTitle: "Invitar a jugadores",
  share: "Envía este enlace o deja que escaneen el código. Cualquiera que lo tenga puede unirse.",
  code: "Código QR del enlace de invitación",
  link: "Enlace de invitación",
  copy: "Copiar",
  copied: "Copiado",
  send: "Compartir…",
  openWindow: "Abrir otra ventana",
  continue: "Continuar",
  close: "Cerrar",
  connections: "Conexiones con otros jugadores",
  notSaved:
    "Este navegador no puede guardar la partida. Si cierras o recargas la página, puedes perder tu sitio y tus últimas jugadas.",
  reconnecting: "Reconectando…",
  newHost: "El anfitrión ha cambiado. La partida continúa.",
  undone: (seconds) =>
    seconds < 1.5
      ? "Se ha deshecho el último instante de la partida."
      : `Se han deshecho los últimos ${Math.round(seconds)} segundos de la partida.`,
  undoneBecause: "Otros jugadores siguieron por separado y se ha conservado su partida.",
  joining: "Entrando en la partida",
  steps: {
    starting: "Cargando el juego",
    contacting: "Contactando con el servidor de encuentro",
    searching: "Buscando jugadores",
    connecting: "Conectando con ellos",
    syncing: "Sincronizando con el anfitrión"
  },
  trying: "Seguimos intentándolo. Entrarás automáticamente.",
  startNew: "Empezar otra partida",
  reload: "Recargar",
  nobody: ["No hay nadie", "Ningún anfitrión tiene abierta esta partida. Pide a quien te invitó que abra el enlace."],
  "no-relay": [
    "Problema con el servidor",
    "Los jugadores se encuentran a través de un servidor de encuentro, pero no responde. Comprueba tu conexión a internet."
  ],
  unreachable: [
    "No se puede conectar",
    "Se han encontrado los demás jugadores, pero no se ha podido conectar con ellos. Puede que lo impida un cortafuegos o una VPN. Prueba con otra red."
  ],
  refused: ["No puedes unirte", "El moderador ha cerrado esta partida o te ha expulsado."],
  "no-majority": [
    "Esperando a los jugadores",
    "No se ha perdido nada. La partida continuará cuando haya suficientes pestañas abiertas."
  ],
  majority: (open, needed, of) =>
    `La partida necesita ${needed} de sus ${of} pestañas, pero solo hay ${open} ${
      open === 1 ? "abierta" : "abiertas"
    }.`,
  forGood: "¿No van a volver?",
  isItCertain: "¿Seguro? Se descartará lo que se haya jugado mientras tanto en las pestañas cerradas.",
  goOnWithout: "Continuar sin ellos",
  wait: "Seguir esperando",
  invalid: ["Este enlace no es válido", "Está incompleto o tiene una errata. Pídelo de nuevo y cópialo entero."],
  unsupported: ["WebRTC está desactivado", "Este juego necesita WebRTC. Actívalo o usa otro navegador."],
  stopped: "La partida se ha detenido"
}

export const words = inLanguage({ en: english, de: german, es: spanish }, navigator.languages)
