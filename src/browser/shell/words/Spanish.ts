/** The shell's text in Spanish. */
import type { Words } from "./English.ts"

export const spanish: Words = {
  locale: "es-ES",
  start: "Empezar una partida",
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
  cutOff:
    "No puedes comunicarte con los demás. Comprueba tu conexión a internet. Tus jugadas esperarán hasta que vuelvas.",
  secondTab:
    "El juego ya estaba abierto en otra pestaña, así que aquí eres un jugador nuevo. Para conservar tu puesto, cierra esta pestaña y usa la otra.",
  removed: "El moderador te ha expulsado de esta sala.",
  newHost: "El anfitrión ha cambiado. La partida continúa.",
  undone: (seconds) =>
    seconds < 1.5
      ? "Se ha deshecho el último instante de la partida."
      : `Se han deshecho los últimos ${Math.round(seconds)} segundos de la partida.`,
  undoneBecause: "Otros jugadores siguieron por separado y se ha conservado su partida.",
  fault: {
    suspended: "La partida está en pausa por un error.",
    view: "No se puede mostrar la partida por un error.",
    wait: "Continuará desde aquí cuando se corrija el error.",
    waitOrRestart:
      "Puedes esperar a que se corrija o empezar de nuevo. Si empiezas de nuevo, la partida se reinicia para todos.",
    restart: "Empezar de nuevo",
    notRestarted: "No se ha podido reiniciar la partida."
  },
  founding: "Iniciando la partida",
  returning: "Volviendo a la partida",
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
  continueWithout: "Continuar sin ellos",
  wait: "Seguir esperando",
  invalid: ["Este enlace no es válido", "Está incompleto o tiene una errata. Pídelo de nuevo y cópialo entero."],
  unsupported: ["WebRTC está desactivado", "Este juego necesita WebRTC. Actívalo o usa otro navegador."],
  stopped: "La partida se ha detenido",

  about: "Juega con tus amigos en el navegador. La partida continúa aunque el anfitrión cierre su pestaña.",
  aboutMajority:
    "La partida continúa mientras quede más de la mitad de los jugadores, así que hacen falta tres para que pueda irse uno.",
  name: "Tu nombre",
  others: (count) => count === 1 ? "otro jugador" : `otros ${count} jugadores`,
  invitedBy: (name) => `${name} te ha invitado`,
  back: "Atrás",
  cancel: "Cancelar",
  details: "Detalles de la conexión",
  leave: "Salir de esta partida",
  blocked: (directive) =>
    `La política de seguridad de contenido de este sitio bloquea el juego. Su desarrollador debe permitir ${directive}.`,

  waiting: {
    title: (name) => `Esperando a ${name ?? "los demás"}`,
    because: (name) =>
      `${name ?? "Quien te invitó"} no tiene la partida abierta ahora mismo. Entrarás automáticamente.`,
    others: (names) => `También esperan: ${names}`,
    start: "Empezar sin esperar",
    later: "Los demás podrán unirse más tarde con el mismo enlace."
  },
  otherMatch: {
    title: "Hay otra partida",
    because: (names) => `En este enlace hay otra partida en marcha, con ${names}.`,
    warning: "Si te unes a ella, dejarás atrás esta partida y tus puntos.",
    join: "Unirme a ellos",
    stay: "Quedarme aquí"
  },
  updated: {
    title: "El juego se ha actualizado",
    here: "Otro jugador tiene la nueva versión. Recarga para jugar juntos.",
    there: "Tienes la nueva versión. Pide a los demás que recarguen y entrarás automáticamente.",
    reloading: "Recargando…",
    waiting: "Esperando a que se cargue la nueva versión…",
    stopped: "No se pudo cargar la nueva versión. Recarga la página dentro de unos minutos.",
    unmigrated:
      "La nueva versión no puede continuar tu partida. Sigue guardada y podrá continuar cuando se corrija el juego.",
    thereWhilePlaying: "Un jugador tiene una versión anterior del juego y debe recargar para unirse.",
    unknown: "No todos tienen la misma versión. Todos deben recargar."
  },

  join: {
    open: "Unirse con un código",
    title: "Unirse a una partida",
    how:
      "Pide a un jugador que pulse «Invitar» y luego «Mostrar un código». También puedes pegar un enlace de invitación.",
    field: "Código o enlace",
    join: "Unirse",
    looking: "Buscando la partida…",
    checkTitle: "Comparad los dibujos",
    check: "Dile al otro jugador lo que ves aquí. Podrá dejarte entrar si su pantalla muestra lo mismo.",
    waiting: "Esperando a que te deje entrar…",
    problems: {
      malformed: "Un código tiene seis letras y cifras, como K7M-4QX.",
      damaged: "Este enlace está incompleto o tiene una errata. Vuelve a copiarlo entero.",
      unknown:
        "Nadie está mostrando este código ahora. Comprueba que no tenga erratas o espera aquí a que la otra persona vuelva al juego.",
      expired: "Este código ha caducado. Pide uno nuevo.",
      attempts: "Este código se ha intentado demasiadas veces. Pide uno nuevo.",
      declined: "El otro jugador no te ha dejado entrar.",
      offline: "Ahora no se puede comprobar el código. Comprueba tu conexión a internet."
    }
  },
  offer: {
    show: "Mostrar un código",
    title: "Únete con este código",
    how: (place) =>
      `Tus amigos abren ${place ?? "este juego"}, pulsan «Unirse con un código» y lo escriben. Dura diez minutos.`,
    asks: (name) => `${name ?? "Alguien"} quiere unirse. ¿Ve estos dibujos?`,
    admit: "Sí, dejar entrar",
    decline: "No",
    expired: "Este código ha caducado.",
    attempts: "Este código se ha intentado demasiadas veces.",
    renew: "Mostrar otro código"
  },
  party: {
    title: "Jugadores",
    you: (name) => `${name} (tú)`,
    unnamed: "Invitado",
    offline: "sin conexión",
    remove: "Expulsar",
    removeName: (name) => `Expulsar a ${name}`,
    forSure: "¿Expulsar para siempre?",
    lock: "Cerrar la partida",
    unlock: "Abrir la partida",
    locked: "La partida está cerrada. No pueden unirse nuevos jugadores.",
    moveWhy: "El jugador expulsado aún conoce este enlace. Lleva a los demás a uno nuevo antes de abrir la partida.",
    move: "Pasar a un enlace nuevo",
    moved: "La partida ha pasado a este enlace nuevo y vuelve a estar abierta.",
    leftBehind: (names) => `Envíaselo a quienes no han podido pasar: ${names}.`,
    hasMoved: "La partida tiene un enlace nuevo. Para volver más tarde, usa el que aparece en «Invitar».",
    failed: "No ha funcionado. Inténtalo de nuevo en un momento.",
    isOlder: "Este jugador estaba en la partida antes que tú y no se le puede expulsar."
  }
}
