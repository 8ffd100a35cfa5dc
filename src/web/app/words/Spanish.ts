/** Everything that the page says, in Spanish. */
import type { Words } from "./English.ts"
import { forms } from "./forms.ts"

export const spanish: Words = {
  locale: "es",

  page: {
    connecting: "Conectando…",
    outlives: "La partida sigue aunque se vaya su anfitrión.",
    waitingForGame: "Esperando la partida…",
    playField: "El campo de juego",
    tools: "Página",
    mute: "Silenciar",
    soundsOff: "El sonido está apagado",
    soundsOn: "El sonido está encendido",
    join: "Jugar también",
    playsNext: "Juegas en la próxima partida",
    leave: "Salir",
    noAnswer: "Este nodo no responde."
  },

  replay: {
    watch: "Ver una repetición",
    drop: "…o suelta un archivo en esta página",
    close: "Cerrar",
    timeLine: "Línea de tiempo",
    back: "Un paso atrás",
    forth: "Un paso adelante",
    pause: "Pausa",
    play: "Reproducir",
    speed: "Velocidad",
    playOn: "Seguir jugando desde aquí",
    return: "Volver a la repetición",
    keys: "Espacio pausa · ← → 5 s · , . un paso · ↑ ↓ velocidad · P N marcas",
    of: (room) => `repetición de ${room}`,
    tick: (tick) => `paso ${tick}`,
    as: (name) => `como ${name}`,
    playingOn: (name) => `${name} sigue jugando desde aquí. La grabación no cambia.`,
    marks: {
      joined: (name) => `${name} entra`,
      left: (name) => `${name} se va`,
      away: (name) => `${name} se desconecta`,
      point: (name) => `${name} marca`,
      won: (name) => `${name} gana`,
      crash: () => "El anfitrión cae, otro continúa",
      silence: () => "El anfitrión calla, otro continúa",
      handover: () => "El anfitrión da el relevo",
      heal: () => "Una red dividida se reúne",
      start: () => "Todos estaban apagados, el juego sigue",
      gap: () => "La grabación salta aquí"
    }
  },

  trouble: {
    slow: "El disco de este equipo es lento: puede que los últimos instantes aún no estén guardados.",
    stopped: "El disco de este equipo no admite más: el juego sigue, pero aquí no se guarda.",
    differed: "Este equipo había calculado otro estado que el anfitrión y ha adoptado el suyo. Su registro dice dónde."
  },

  lobby: {
    name: "Nombre",
    namePlaceholder: "¿Cómo te llamas?",
    color: "Color",
    taken: (color) => `${color}, ocupado`,
    colors: {
      "#e8503a": "Bermellón",
      "#f28a2e": "Mandarina",
      "#8a9a3b": "Musgo",
      "#3fa35b": "Hoja",
      "#1fa39a": "Laguna",
      "#3f9bdc": "Cielo",
      "#4a63d8": "Cobalto",
      "#8257d4": "Violeta",
      "#c24fb8": "Orquídea",
      "#ea5f8b": "Rosa",
      "#a8694a": "Arcilla",
      "#70809a": "Pizarra"
    },
    room: "Sala",
    newRoom: "Sala nueva",
    newRoomName: "Nombre de la sala nueva",
    newRoomPlaceholder: "su nombre",
    seats: (players, seatsMax) => `${players} de ${seatsMax}`,
    full: "llena",
    starting: "empieza",
    playing: "en juego",
    paused: "en pausa",
    play: "Jugar",
    watch: "Solo mirar",
    goOnAs: (name) => `Seguir como ${name}`,
    elsewhere: "Se juega en otra parte",
    elsewhereBecause: "Otra ventana juega ahora en este puesto.",
    playHere: "Jugar aquí",
    takeOther: "Tomar otro puesto"
  },

  refusals: {
    "full": "Todos los puestos de esta sala están ocupados.",
    "started": "Hay una partida en juego: entras en la próxima, si queda un puesto libre.",
    "ended":
      "Las reglas de este juego han fallado y la sala ha terminado: el registro de su nodo dice dónde. Juega en una nueva.",
    "closed": "Quien dirige el juego ha cerrado esta sala.",
    "locked": "Quien dirige el juego no deja entrar a nadie más en esta sala.",
    "removed": "Quien dirige el juego te ha sacado de esta sala.",
    "no-room": "Esta sala ya no existe.",
    "too-many-rooms": "Aquí no caben más salas: juega en una de las que hay.",
    "version": "Esta página y su nodo hablan versiones distintas: carga la página de nuevo.",
    "token": "Este puesto se juega ahora en otra ventana.",
    "address": "Tu red ya tiene aquí todos los puestos o salas que puede tener: juega cuando alguien de allí se vaya."
  },

  scores: {
    title: "Puntos",
    won: "Ganadas",
    nobody: "Todavía no juega nadie.",
    points: (score, most) => `${score} de ${most} puntos`,
    roundsWon: (rounds) => rounds === 1 ? " ronda ganada" : " rondas ganadas",
    you: "tú",
    hosts: "anfitrión",
    hostsTitle: "El juego corre en el equipo de este jugador",
    bot: "bot",
    away: "ausente",
    pauses: "en pausa"
  },

  company: {
    alone: "No hay nadie más aquí. Invita a alguien.",
    aloneWithBots: "No hay nadie más aquí. Invita a alguien o juega contra el programa.",
    addBot: "Añadir un bot",
    how: "Qué tan bien juega",
    levels: { easy: "Fácil", medium: "Medio", hard: "Difícil" }
  },

  invite: {
    button: "Invitar",
    title: "Jugar juntos",
    scan: "Escanea esto con un teléfono o una tableta de la misma red, o abre allí la dirección.",
    code: "Código QR con la dirección de esta página",
    address: "La dirección de esta partida",
    copy: "Copiar",
    copied: "Copiada",
    own: "Un ordenador con hostless se une solo:",
    close: "Cerrar"
  },

  charge: {
    open: "Jugadores y sala",
    title: "Tú diriges el juego",
    about: "Esta partida empezó en tu equipo. Todos se enteran de lo que haces aquí.",
    newName: (name) => `Un nombre nuevo para ${name}`,
    rename: "Cambiar nombre",
    pause: "Pausar",
    goOn: "Seguir",
    remove: "Sacar",
    lock: "No dejar entrar a nadie más",
    unlock: "Dejar entrar otra vez",
    close: "Cerrar la sala",
    closeForSure: "¿Cerrarla para todos?",
    done: "Listo",
    locked: "La sala está cerrada: nadie más recibe un puesto.",
    unlocked: "La sala está abierta otra vez.",
    paused: (name) => `${name} tiene que hacer una pausa.`,
    resumed: (name) => `${name} vuelve a jugar.`,
    renamed: (before, after) => `${before} se llama ahora ${after}.`,
    removed: (name) => `${name} ya no está en esta sala: quien dirige el juego lo ha decidido.`,
    youPause: "Tienes que hacer una pausa.",
    youPauseUntil: "Quien dirige el juego te dejará seguir."
  },

  match: {
    watching: "Estás mirando.",
    waitingForPlayers: "Esperando jugadores.",
    waitingFor: (names) => `Esperando a ${names}`,
    waitingForPlayer: "falta un jugador",
    waitingForOpponents: "Esperando rivales",
    ready: "¿Listos?",
    isReady: "listo",
    isYes: "sí",
    isRematch: "revancha",
    iAmReady: "Quiero empezar",
    rematch: "Revancha",
    notYet: "Todavía no",
    away: "ausente",
    won: "ganó",
    absent: (names) => `Sin respuesta de ${names}: por eso no ha empezado nadie.`,
    asking: "Preguntando a todos",
    getReady: "Ya casi",
    goingOn: "Seguimos",
    countdown: (word, seconds) => `${word}: ${seconds}`,
    frozen: "El juego se detiene para todos y sigue donde está.",
    another: "¿Otra partida?"
  },

  host: {
    hosts: "es el anfitrión",
    none: "Ahora no hay anfitrión",
    notConnected: "Sin conexión",
    roundTrip: (time) => `ping ${time}`,
    roundTripTitle: "De esta pantalla al anfitrión y de vuelta",
    or: "o",
    toMove: "para moverte",
    space: "espacio",
    toPress: (press) => `para ${press}`,
    pull: "Toca en cualquier parte y arrastra",
    tapToo: (press) => `; toca con otro dedo para ${press}`,
    unanswered: ({ address, connects, here, name }) =>
      connects
        ? `${name} acepta conexiones en ${address}, pero no responde: quizá se pierden paquetes grandes en el camino, como con `
          + "algunas VPN, o su equipo tiene demasiado que hacer."
        : `${name} se anuncia en ${address}, pero no responde: ¿hay un cortafuegos? Deja pasar a Node.js, o inicia hostless allí `
          + `con --peer ${here}.`
  },

  nodes: {
    title: "Nodos",
    up: (up, of) => up === of ? `${up} aquí` : `${up} de ${of} aquí`,
    about: (cluster) =>
      `Clúster «${cluster}». Cualquiera de ellos puede ser el anfitrión; el juego sigue cuando uno se va.`,
    raft: (term, voters, index) =>
      `Raft: mandato ${term}, ${voters} ${voters === 1 ? "voto" : "votos"}, registro confirmado hasta ${index}.`,
    node: "Nodo",
    role: "Papel",
    epoch: "Época",
    roundTrip: "Ida y vuelta",
    thisOne: "este",
    host: "anfitrión",
    peer: "par",
    behind: (events) => `${events} atrás`,
    suspect: "callado",
    stalled: "atascado",
    waiting: "espera",
    down: "se fue",
    reigns: "Anfitriones desde que llegaste",
    start: "inicio",
    crash: "caída",
    silence: "silencio",
    handover: "relevo",
    heal: "reunión"
  },

  evening: {
    title: "Esta noche",
    won: (times) => times === 1 ? "1 ganada" : `${times} ganadas`,
    keep: "Guardar como imagen",
    of: (game) => `Una noche de ${game}`,
    order: "En este orden",
    hostedBy: (hosts) => `Anfitrión: ${hosts}`
  },

  machines: {
    this: "Este equipo",
    of: (player) => `El equipo de ${player}`,
    yours: (machine) => `${machine}, en el que juegas,`,
    slow: (name) => `El equipo de ${name} tiene demasiado que hacer y es demasiado lento para el juego.`,
    slowOnes: (names) => `Los equipos de ${names} tienen demasiado que hacer y son demasiado lentos para el juego.`
  },

  banner: {
    moving: (to) => `Este nodo se ha ido. Cambiando a ${to}…`,
    seatComes: "Tu puesto va contigo.",
    lost: "Se perdió la conexión con este nodo. Intentando de nuevo…",
    seatKept: "Tu puesto se guarda un rato.",
    hostGone: "El anfitrión se ha ido. Buscando otro…",
    allKept: "Tu puesto y los puntos se guardan.",
    waitingFor: (host) => `Esperando a: ${host}…`,
    noView: "Hace un momento que no llega ninguna imagen.",
    mayStall: "El juego puede atascarse. Ayuda cerrar otros programas allí.",
    theHost: "El anfitrión",
    handedOver: (to) => `${to} es ahora el anfitrión: relevo sin interrupción.`,
    healed: (to) => `La red está entera otra vez. ${to} es ahora el anfitrión.`,
    silent: (from, to) => `${from} dejó de responder. ${to} es ahora el anfitrión.`,
    crashed: (from, to) => `${from} se fue. ${to} es ahora el anfitrión.`,
    nothingLost: "No se perdió nada.",
    otherSide: "La red está entera otra vez, y sigue la partida del otro lado.",
    undone: (seconds) =>
      seconds < 1.5
        ? "Lo que se jugó aquí en el último segundo se ha perdido."
        : `Lo que se jugó aquí en los últimos ${Math.round(seconds)} segundos se ha perdido.`,
    gone: "nada"
  },

  halt: {
    program: "hostless",
    thisNode: "Este nodo",
    startAgain: "Inicia hostless otra vez y abre la dirección que muestra.",
    askThere: "Pide allí la nueva dirección o el código, o abre la página de otro jugador.",
    nobodyElse: "No había nadie más, así que la partida terminó con él.",
    playOn: (names, many) => `${names} ${many === 1 ? "sigue" : "siguen"} jugando.`,
    seatKept: (seconds) => `Allí se guarda tu puesto durante ${seconds} s.`,
    seatGone: "Tu puesto ya no es tuyo. Puedes tomar otro.",
    ended: (node) => `${node} ha terminado`,
    endedHere: "hostless ha terminado en este equipo",
    gone: (node) => `${node} se ha ido`,
    goneHere: "hostless ya no está en este equipo",
    noAnswer: "En esta dirección ya no responde nada.",
    networkBack: "Si vuelve la red, esta página sigue sola.",
    renewed: (node) => `${node} se inició de nuevo`,
    renewedBecause: "Tiene otra dirección, con otra clave.",
    key: "Con esta dirección no entra nadie",
    keyBecause: "Su clave es de un inicio anterior, o le falta una parte.",
    keyTodo: "Abre la última dirección completa que se mostró, con todo lo que va tras el signo #.",
    full: "No cabe otra pantalla",
    fullBecause: (node) => `${node} atiende a tantas como puede.`,
    fullTodo: "Abre la página de otro jugador. Esta lo intenta sola otra vez.",
    walled: "El juego no logra pasar",
    walledBecause: (node) => `${node} está ahí, pero su WebSocket no llega hasta aquí.`,
    walledTodo: "Un proxy o un filtro en el camino tiene que dejarlo pasar. Esta página lo intenta sola otra vez.",
    itsHost: "su anfitrión",
    behind: (host) => `Aquí no llega nada del juego desde ${host}`,
    behindBecause: (events) =>
      `Se le oye, pero a este nodo le faltan ${events} eventos: se pierden paquetes grandes en el camino, como con algunas VPN.`,
    behindTodo: "Allí ayuda una MTU menor. El juego sigue solo en cuanto pasen.",
    broker: "El bróker de mensajes no está",
    brokerBecause: "Todos se comunican a través de él, así que todos esperan.",
    brokerTodo: "No se ha perdido nada. El juego sigue solo cuando vuelva.",
    missing: (names) => `Esperando a ${names}`,
    missingBecause: (needed, of, here) =>
      `Hacen falta ${needed} de ${of} para seguir, y aquí ${here === 1 ? "solo hay uno" : `hay ${here}`}.`,
    missingTodo: "No se ha perdido nada. El juego sigue solo en cuanto vuelvan suficientes.",
    members: (here, of, needed) => `Hay ${here} de ${of}, hacen falta ${needed}`,
    forGood: "¿Se han ido para siempre?",
    isItCertain: (names) =>
      `¿Es seguro que no volverán ${names}? Lo que se haya jugado allí mientras tanto no contará.`,
    goOnWithout: "Seguir sin ellos",
    wait: "Esperar"
  },

  scenes: {
    none: (game) => `La escena de «${game}» no lo es: su módulo debe exportar { game, mount } por defecto.`,
    notLoaded: (game, why) => `«${game}» no trae ninguna escena que se pudiera cargar. ${why}`,
    nodeAway: "El nodo de esta página se fue antes de enviar el juego. Se carga en cuanto vuelva a responder.",
    needsScene: "Para este juego no bastan los botones: necesita una escena propia.",
    press: "Espacio o un clic",
    choose: "Elige abajo",
    somebody: "Alguien",
    leftPlayer: "Alguien que ya se fue"
  },

  gather: {
    goal: (points, rounds) =>
      `Recoge gemas, un punto cada una, y embiste a otros para quitarles las suyas. Con cinco a la vez llevas la corona: un punto por segundo. Con ${points} puntos ganas la ronda, con ${rounds} rondas el juego.`,
    final: "Final",
    dash: "embestir",
    have: (score, most) => `Tienes ${score} de ${most} puntos.`,
    robbed: "¡Robo!",
    youCrown: "Llevas la corona.",
    crown: (name) => `${name} lleva la corona.`,
    youWin: (game) => game ? "Ganas el juego" : "Ganas la ronda",
    wins: (name, game) => `${name} gana ${game ? "el juego" : "la ronda"}`,
    gameWon: (rounds) => `con ${rounds} ${rounds === 1 ? "ronda" : "rondas"} · enseguida empieza el próximo juego`,
    roundWon: (rounds, most) => `${rounds} de ${most} rondas`
  },

  pong: {
    goal: (points) => `Gana la partida quien llega primero a ${points} ${points === 1 ? "punto" : "puntos"}.`,
    keysOfTwo: "↑ y ↓, o W y S, para moverte",
    keys: "Flechas, o WASD, para moverte por tu lado",
    players: "Jugadores",
    points: "Puntos para ganar",
    absence: "Quien falta",
    botPlays: "juega un bot",
    forfeits: "pierde",
    you: "TÚ",
    youScore: "Marcas tú.",
    nobodyScores: "No marca nadie.",
    scores: (name) => `Marca ${name}.`,
    have: (score, most) => `Tienes ${score} de ${most}.`,
    youWin: "Ganas",
    wins: (name) => `Gana ${name}`,
    othersLeft: "Todos los demás se han ido"
  },

  raftian: {
    goal: "La última ciudad en pie gana la ronda.",
    keys: "Haz clic en una ciudad, o pulsa su número, para atacarla",
    choose: "Elige una ciudad para atacar",
    onItsWay: "en camino",
    term: (term) => `MANDATO ${term}`,
    noLeader: "sin líder",
    leads: (name) => `lidera ${name}`,
    committed: (index) => `confirmado hasta ${index}`,
    own: (name) => `${name} (tú)`,
    youStand: "Tu ciudad sigue en pie",
    stands: (name) => `${name} sigue en pie`,
    lastOf: (round, won) => `La última ciudad de la ronda ${round}${won > 1 ? ` · ${won} rondas ganadas` : ""}`,
    cityFallen: "caída",
    cityAway: "no responde",
    cityWaits: "próxima ronda",
    again: "Otra vez",
    asked: "En camino",
    you: "Tú",
    youToo: "ti",
    hits: forms(" impacta en ", " impactas en "),
    damage: (damage, left) => `: −${damage}, quedan ${left}`,
    misses: forms(" llega tarde para ", " llegas tarde para "),
    falls: forms(" cae ante ", " caes ante "),
    fallen: forms(" ha caído", " has caído"),
    void: "nada",
    joined: forms(" funda una ciudad", " tienes una ciudad: elige otra para atacar"),
    away: forms(" no responde", " no respondes"),
    back: forms(" ha vuelto", " has vuelto"),
    left: forms(" se ha ido", " te has ido"),
    won: forms(" es la última en pie", " eres la última en pie"),
    calls: forms(" llama a la próxima ronda", " llamas a la próxima ronda"),
    brief: {
      joined: forms(" se une", " te unes"),
      away: forms(" falta", " faltas"),
      back: forms(" vuelve", " vuelves"),
      left: forms(" se va", " te vas"),
      won: forms(" gana", " ganas"),
      again: forms(" pide otra", " pides otra")
    }
  }
}
