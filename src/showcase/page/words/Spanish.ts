/** All text on the page, in Spanish. */
import type { Words } from "./English.ts"
import { forms } from "./forms.ts"

export const spanish: Words = {
  locale: "es",

  page: {
    connecting: "Conectando…",
    outlives: "La partida continúa aunque se vaya el anfitrión.",
    outlivesWithThree: "Con tres o más jugadores, la partida continúa aunque se vaya el anfitrión.",
    waitingForGame: "Esperando la partida…",
    noDebugPanel: "No se pudo cargar el panel de depuración. Recarga la página.",
    playField: "Campo de juego",
    tools: "Controles de la página",
    mute: "Silenciar",
    soundsOff: "Sonido desactivado",
    soundsOn: "Sonido activado",
    join: "Unirse a la partida",
    playsNext: "Juegas la próxima",
    leave: "Salir",
    noAnswer: "Este nodo no responde."
  },

  replay: {
    watch: "Ver una repetición",
    older: "Cargar repeticiones anteriores",
    drop: "…o suelta un archivo en esta página",
    close: "Cerrar",
    timeLine: "Línea de tiempo",
    back: "Retroceder un tick",
    forth: "Avanzar un tick",
    pause: "Pausa",
    play: "Reproducir",
    speed: "Velocidad",
    playOn: "Jugar desde aquí",
    return: "Volver a la repetición",
    keys: "Espacio: pausa · ← →: 5 s · coma, punto: un tick · ↑ ↓: velocidad · P N: marcas",
    of: (room) => `repetición de ${room}`,
    tick: (tick) => `tick ${tick}`,
    as: (name) => `como ${name}`,
    playingOn: (name) => `Juegas como ${name}. La repetición no se modifica.`,
    marks: {
      joined: (name) => `${name} entra`,
      left: (name) => `${name} se va`,
      away: (name) => `${name} se desconecta`,
      point: (name) => `${name} marca`,
      won: (name) => `${name} gana`,
      crash: () => "El anfitrión se cae y otro nodo toma el relevo",
      silence: () => "El anfitrión deja de responder y otro nodo toma el relevo",
      handover: () => "El anfitrión cede el puesto a otro nodo",
      heal: () => "Los nodos separados vuelven a conectarse",
      start: () => "La partida se reanuda tras la caída de todos los nodos",
      gap: () => "Aquí falta una parte de la grabación"
    }
  },

  trouble: {
    slow: "El disco es lento. Puede que los últimos instantes aún no se hayan guardado.",
    stopped: "No se puede escribir en el disco. La partida no se guarda en este equipo.",
    differed:
      "Este equipo se desincronizó y ha vuelto a cargar el estado desde el anfitrión. Consulta los detalles en su registro."
  },

  lobby: {
    automatic: "automático",
    name: "Nombre",
    namePlaceholder: "Tu nombre",
    color: "Color",
    taken: (color) => `${color} (ocupado)`,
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
    newRoomInvalid: "Usa como máximo 32 caracteres visibles. El nombre no puede empezar por «replay--».",
    newRoomName: "Nombre de la sala nueva",
    newRoomPlaceholder: "Nombre de la sala",
    seats: (players, seatsMax) => `${players} de ${seatsMax}`,
    full: "llena",
    starting: "empezando",
    playing: "en juego",
    paused: "en pausa",
    play: "Jugar",
    watch: "Solo mirar",
    continueAs: (name) => `Continuar como ${name}`,
    elsewhere: "Abierto en otra ventana",
    elsewhereBecause: "Tu puesto se está usando en otra ventana o en otro dispositivo.",
    playHere: "Jugar aquí",
    takeOther: "Entrar como otro jugador"
  },

  refusals: {
    "full": "Esta sala está llena.",
    "started": "Hay una partida en curso. Entrarás en la próxima si queda un puesto libre.",
    "ended":
      "Esta sala se cerró por un error en las reglas del juego. Consulta el registro del nodo o crea una sala nueva.",
    "refused": "No puedes entrar en esta sala por un error del juego.",
    "closed": "Esta sala se ha cerrado.",
    "expired": "Esta sala ha caducado porque nadie ha jugado en ella durante demasiado tiempo.",
    "migration":
      "Esta sala se guardó con una versión anterior del juego y no se puede convertir. El registro del servidor explica el motivo.",
    "unloadable":
      "Esta sala sigue guardada, pero el servidor no puede cargarla. El registro del servidor explica el motivo.",
    "locked": "El moderador ha bloqueado esta sala.",
    "removed": "El moderador te ha expulsado de esta sala.",
    "no-room": "Esta sala ya no existe.",
    "too-many-rooms": "No se pueden crear más salas. Únete a una de las existentes.",
    "version": "Esta página y su nodo tienen versiones distintas. Recarga la página.",
    "token": "Tu puesto se está usando en otra ventana.",
    "address": "Tu red ha alcanzado su límite de puestos o salas. Vuelve a intentarlo cuando salga alguien de ella."
  },

  scores: {
    title: "Puntos",
    won: "Victorias",
    nobody: "Aún no hay jugadores.",
    points: (score, most) => `${score} de ${most} puntos`,
    roundsWon: (rounds) => rounds === 1 ? " ronda ganada" : " rondas ganadas",
    you: "tú",
    hosts: "anfitrión",
    hostsTitle: "El equipo de este jugador es el anfitrión",
    bot: "bot",
    away: "ausente",
    pauses: "en pausa"
  },

  company: {
    alone: "No hay nadie más aquí. Invita a alguien.",
    aloneWithBots: "No hay nadie más aquí. Invita a alguien o añade un bot.",
    addBot: "Añadir un bot",
    how: "Dificultad del bot",
    levels: { easy: "Fácil", medium: "Medio", hard: "Difícil" },
    botLeft: (bot, player) => `${player} se ha unido, así que el bot ${bot} se ha ido.`,
    botHint: "El bot se irá cuando se una otro jugador."
  },

  invite: {
    button: "Invitar",
    title: "Invitar a jugar",
    scan: "Escanea el código con un móvil o una tableta de la misma red, o abre allí el enlace.",
    code: "Código QR del enlace de invitación",
    address: "Enlace de invitación",
    copy: "Copiar",
    copied: "Copiado",
    own: "Para unirte desde un equipo con hostless instalado, ejecuta:",
    close: "Cerrar",
    local:
      "Los móviles y otros equipos no pueden unirse porque este nodo solo escucha en este equipo. Para invitarlos, conéctate a una red e inicia hostless sin --ip ni GAME_IP.",
    localLink: "Este enlace funciona aquí, en otra ventana:",
    localOwn: "Para unirte desde otra terminal de este equipo, ejecuta:"
  },

  charge: {
    open: "Gestionar la sala",
    title: "Moderas esta sala",
    about: "Esta partida se inició en tu equipo. Todos los jugadores verán los cambios que hagas aquí.",
    newName: (name) => `Nuevo nombre para ${name}`,
    rename: "Cambiar nombre",
    pause: "Pausar",
    resume: "Reanudar",
    remove: "Expulsar",
    lock: "Bloquear la sala",
    unlock: "Desbloquear la sala",
    close: "Cerrar la sala",
    closeForSure: "¿Cerrarla para todos?",
    done: "Listo",
    locked: "La sala está bloqueada. No puede entrar nadie más.",
    unlocked: "La sala vuelve a estar abierta.",
    paused: (name) => `El moderador ha puesto en pausa a ${name}.`,
    resumed: (name) => `${name} vuelve a jugar.`,
    renamed: (before, after) => `${before} ahora se llama ${after}.`,
    removed: (name) => `Se ha expulsado a ${name} de esta sala.`,
    youPause: "El moderador te ha puesto en pausa.",
    youPauseUntil: "Podrás seguir jugando cuando lo permita."
  },

  match: {
    playsNext: "Estás mirando y jugarás cuando te toque.",
    watching: "Estás mirando.",
    waitingForPlayers: "Esperando jugadores.",
    waitingFor: (names) => `Esperando a ${names}`,
    waitingForPlayer: "puesto libre",
    waitingForOpponents: "Esperando rivales",
    ready: "¿Listos?",
    isReady: "listo",
    isYes: "sí",
    isRematch: "revancha",
    iAmReady: "¡Vamos!",
    rematch: "Revancha",
    notYet: "Todavía no",
    away: "ausente",
    won: "ganó",
    absent: (names) => `La partida no empezó: no hubo respuesta de ${names}.`,
    asking: "Iniciando la partida",
    getReady: "Prepárate",
    goingOn: "Reanudando",
    countdown: (word, seconds) => `${word}: ${seconds}`,
    frozen: "La partida está en pausa para todos y continuará donde se quedó.",
    another: "¿Otra partida?"
  },

  host: {
    hosts: "es el anfitrión",
    none: "Sin anfitrión por ahora",
    notConnected: "Sin conexión",
    roundTrip: (time) => `ping ${time}`,
    roundTripTitle: "Tiempo de ida y vuelta entre este navegador y el anfitrión",
    or: "o",
    toMove: "para moverte",
    space: "espacio",
    toPress: (press) => `para ${press}`,
    pull: "Arrastra en cualquier parte para moverte",
    tapToo: (press) => `. Toca con otro dedo para ${press}`,
    unanswered: ({ address, connects, here, name }) =>
      connects
        ? `${name} acepta conexiones en ${address}, pero no responde. Puede que se pierdan los paquetes grandes, como ocurre `
          + "con algunas VPN, o que el equipo esté sobrecargado."
        : `Se encontró a ${name} en ${address}, pero no responde. Permite Node.js en su cortafuegos o inicia hostless allí `
          + `con --peer ${here}.`
  },

  nodes: {
    details: "Detalles",
    title: "Nodos",
    up: (up, of) => up === of ? `${up} en línea` : `${up} de ${of} en línea`,
    about: (cluster) => `Clúster «${cluster}». Si el anfitrión se va, otro de estos nodos toma el relevo.`,
    raft: (term, voters, index) =>
      `Raft: mandato ${term}, ${voters} ${voters === 1 ? "votante" : "votantes"}, índice confirmado ${index}.`,
    node: "Nodo",
    role: "Rol",
    epoch: "Época",
    roundTrip: "Ping",
    thisOne: "el tuyo",
    host: "anfitrión",
    peer: "par",
    behind: (events) => `${events} de retraso`,
    suspect: "no responde",
    stalled: "bloqueado",
    waiting: "en espera",
    down: "sin conexión",
    reigns: "Historial de anfitriones",
    start: "inicio",
    crash: "caída",
    silence: "sin respuesta",
    handover: "relevo",
    heal: "reconexión"
  },

  members: {
    public: "abierto",
    private: "privado",
    aboutPublic: "El clúster es abierto: cualquiera en esta red puede unirse y leer su tráfico.",
    aboutPrivate: "El clúster es privado: los nodos necesitan una invitación y sus conexiones van cifradas.",
    open: "Gestionar los nodos",
    title: "Moderas este clúster",
    unlocked:
      "Puede unirse cualquier nodo que tenga la invitación. Al expulsar un nodo, el clúster también se bloquea.",
    locked: "El clúster está bloqueado. No puede unirse ningún nodo nuevo, ni siquiera con la invitación.",
    lock: "Bloquear el clúster",
    unlock: "Desbloquear el clúster",
    removeForSure: "¿Expulsarlo para siempre?",
    removed: (names) => `Expulsados: ${names}`
  },

  evening: {
    title: "Esta sesión",
    won: (times) => times === 1 ? "1 victoria" : `${times} victorias`,
    keep: "Guardar como imagen",
    of: (game) => `Resultados de ${game}`,
    order: "Ganadores por orden",
    hostedBy: (hosts) => `Anfitrión: ${hosts}`
  },

  machines: {
    this: "Este equipo",
    another: "El equipo de otro jugador",
    of: (player) => `El equipo de ${player}`,
    yours: (machine) => `${machine} (tu nodo)`,
    slow: (name) => `El equipo de ${name} está sobrecargado y no puede seguir el ritmo del juego.`,
    slowOnes: (names) => `Los equipos de ${names} están sobrecargados y no pueden seguir el ritmo del juego.`
  },

  banner: {
    moving: (to) => `Se perdió la conexión. Cambiando a ${to}…`,
    lost: "Se perdió la conexión. Reconectando…",
    noBot: "Ahora mismo no se pueden añadir más bots.",
    reconnecting: "Reconectando…",
    queued: (place, seconds) => `Ocupas el puesto ${place} en la cola; faltan unos ${seconds} s.`,
    loading: (percent) => `Cargando el juego… ${percent} %`,
    weak: "Tu conexión es débil, así que el juego puede ir a saltos.",
    seatKept: "Tu puesto queda reservado unos instantes.",
    hostGone: "Se perdió el anfitrión. Eligiendo otro…",
    seatLost: "Perdiste tu puesto mientras no estabas.",
    newSeat: "Has entrado con un puesto nuevo, sin tus puntos anteriores.",
    waitingFor: "Esperando al anfitrión…",
    noView: (host) => `${host} no está enviando datos.`,
    mayStall: "El juego puede ir a tirones. Prueba a cerrar otros programas allí.",
    theHost: "El anfitrión",
    handedOver: (to) => `${to} tomó el relevo como anfitrión sin interrupción.`,
    healed: (to) => `La red se ha reconectado. ${to} es ahora el anfitrión.`,
    cutOff: (to) => `Tu nodo perdió el contacto con los demás. ${to} es ahora el anfitrión.`,
    silent: (from, to) => `${from} dejó de responder. ${to} es ahora el anfitrión.`,
    crashed: (from, to) => `${from} se desconectó. ${to} es ahora el anfitrión.`,
    nothingLost: "No se perdió nada.",
    otherSide: "La partida continúa con el estado de otro nodo.",
    undone: (seconds) =>
      seconds < 1.5
        ? "Se ha deshecho el último segundo jugado aquí."
        : `Se han deshecho los últimos ${Math.round(seconds)} segundos jugados aquí.`,
    gone: "fuera",
    rejoining: "Reconectando a través de otro nodo…",
    moved: (from, to) => `Se perdió la conexión con ${from}. Ahora tu conexión pasa por ${to}.`
  },

  fault: {
    suspended: "La partida está en pausa",
    view: "No se puede mostrar la partida",
    because: "Hay un error en el propio juego. No has hecho nada mal.",
    wait: "Continuará desde aquí cuando se corrija el error.",
    waitOrRestart:
      "Puedes esperar a que se corrija o empezar de nuevo. Si empiezas de nuevo, la partida se reinicia para todos.",
    restart: "Empezar de nuevo",
    notRestarted: "No se ha podido reiniciar la partida.",
    seatLater: "Podrás unirte en cuanto continúe la partida.",
    leave: "Salir de la sala"
  },
  halt: {
    program: "hostless",
    thisNode: "Este nodo",
    startAgain: "Reinicia hostless y abre el enlace que muestra.",
    askThere: "Pide un nuevo enlace o código QR, o abre el enlace de otro jugador.",
    nobodyElse: "No había otros nodos, así que la partida se ha detenido.",
    playOn: (names, many) => `${names} ${many === 1 ? "sigue" : "siguen"} jugando.`,
    seatKept: (seconds) => `Tu puesto queda reservado ${seconds} s más.`,
    matchSaved: "La partida está guardada.",
    restartHere: "Reinicia hostless con el mismo directorio de datos. Esta página continuará automáticamente.",
    awaitRestart: "Esta página continuará automáticamente cuando vuelva el nodo.",
    seatSaved: "Tu puesto también está guardado.",
    seatSavedUnless: (seconds) =>
      `Tu puesto también está guardado, salvo que los demás nodos sigan jugando sin ti más de ${seconds} s.`,
    seatGone: "Tu puesto ya no está reservado. Puedes volver a entrar como otro jugador.",
    ended: (node) => `${node} se ha cerrado`,
    endedHere: "hostless se ha cerrado en este equipo",
    gone: (node) => `${node} está sin conexión`,
    goneHere: "hostless ya no se está ejecutando en este equipo",
    noAnswer: "Esta dirección no responde.",
    networkBack: "Si vuelve la red, esta página se reconectará automáticamente.",
    renewed: (node) => `${node} se ha reiniciado`,
    renewedBecause: "El enlace anterior ya no funciona.",
    key: "Este enlace no es válido",
    keyBecause: "Está incompleto o hostless se ha reiniciado desde que se creó.",
    keyTodo: "Abre el último enlace que mostró hostless, incluido todo lo que va después de #.",
    full: "Demasiadas conexiones",
    fullBecause: (node) => `${node} no puede aceptar más clientes.`,
    fullTodo: "Abre el enlace de otro jugador o espera: esta página seguirá intentándolo.",
    walled: "La conexión está bloqueada",
    walledBecause: (node) => `${node} está en marcha, pero la conexión WebSocket falla.`,
    walledTodo: "Comprueba que tu proxy o cortafuegos permite WebSockets. Esta página seguirá intentándolo.",
    itsHost: "su anfitrión",
    behind: (host) => `No llegan datos del juego de ${host}`,
    behindBecause: (events) =>
      `El anfitrión responde, pero a este nodo le faltan ${events} eventos. Se están perdiendo los paquetes grandes, algo que ocurre con algunas VPN.`,
    behindTodo: "Prueba con una MTU menor. La partida continuará en cuanto lleguen los paquetes.",
    servers: "Los servidores del juego no están disponibles",
    serversBecause: "La partida está en pausa hasta que vuelvan.",
    storageBecause: "Ahora mismo no pueden guardar la partida, así que está en pausa hasta que puedan.",
    serversTodo: "Deja esta página abierta. Se volverá a conectar automáticamente.",
    broker: "No hay conexión con el bróker de mensajes",
    brokerBecause: "Todos los nodos se comunican a través de él, así que la partida está en pausa.",
    brokerTodo: "No se ha perdido nada. La partida continuará cuando vuelva el bróker.",
    supersededBecause: "La partida sigue con una versión más reciente que la del nodo de esta página.",
    supersededTodo: "Reinicia ese nodo con la nueva versión o abre la página de otro.",
    updatingBecause: "Puede que la partida haya seguido allí con la versión anterior.",
    updated: "El juego se ha actualizado",
    updatedBecause: "Esta página tiene una versión anterior.",
    updatedTodo: {
      reloading: "Recargando…",
      waiting: "Esperando a que se cargue la nueva versión…",
      stopped: "No se pudo cargar la nueva versión. Recarga la página dentro de unos minutos."
    },
    updatingTodo: "Continuará aquí cuando reinicien con la nueva.",
    missing: (names) => `Esperando a ${names}`,
    missingBecause: (needed, of, here) =>
      `La partida necesita ${needed} de sus ${of} nodos, pero solo hay ${here} en línea.`,
    missingTodo: "No se ha perdido nada. La partida continuará cuando vuelvan suficientes nodos.",
    members: (here, of, needed) => `${here} de ${of} nodos en línea, se necesitan ${needed}`,
    forGood: "¿No van a volver?",
    isItCertain: (names) =>
      `¿Seguro que quieres dejar de esperar a ${names}? Se descartará lo que se haya jugado allí mientras tanto.`,
    continueWithout: "Continuar sin ellos",
    wait: "Seguir esperando"
  },

  demo: {
    title: "Demo de relevo",
    about: "Tres procesos reales juegan esta partida. Tumba al anfitrión y mira cómo otro toma el relevo.",
    crash: "Tumbar al anfitrión",
    host: "anfitrión",
    standby: "en espera",
    down: "caído",
    starting: "iniciando",
    failoverTime: "Tiempo de relevo",
    checked: (inputs, host) => `Las ${inputs} acciones confirmadas están en el nuevo anfitrión, ${host}.`,
    lost: "Se ha perdido algo.",
    stopped: "La demo se ha detenido."
  },

  scenes: {
    imageBlocked:
      "La política de seguridad de contenido de este sitio bloquea imágenes que el juego puede necesitar: img-src 'self' data: blob:",
    none: (game) => `La escena de «${game}» no es válida: su exportación por defecto debe ser { game, mount }.`,
    notLoaded: (game, why) => `No se pudo cargar la escena de «${game}». ${why}`,
    nodeAway: "Se perdió la conexión mientras se cargaba el juego. Se cargará cuando vuelva el nodo.",
    needsScene: "Este juego tiene demasiadas acciones para mostrarlas como botones. Necesita su propia escena.",
    press: "Pulsa espacio o haz clic",
    choose: "Elige una acción",
    somebody: "Alguien",
    leftPlayer: "Un antiguo jugador",
    failed: (why) => `No se pudo mostrar el juego: ${why}`
  },

  gather: {
    goal: (points, rounds) =>
      `Recoge gemas (un punto cada una) y embiste a los demás para robarles las suyas. Con cinco llevas la corona, que da un punto por segundo. Con ${points} puntos ganas la ronda y con ${rounds} rondas, la partida.`,
    final: "Final",
    dash: "embestir",
    have: (score, most) => `Tienes ${score} de ${most} puntos.`,
    robbed: "¡Te han robado!",
    youCrown: "Llevas la corona.",
    crown: (name) => `${name} lleva la corona.`,
    youWin: (game) => game ? "Ganas la partida" : "Ganas la ronda",
    wins: (name, game) => `${name} gana ${game ? "la partida" : "la ronda"}`,
    gameWon: (rounds) =>
      `${rounds} ${rounds === 1 ? "ronda ganada" : "rondas ganadas"} · enseguida empieza la próxima partida`,
    roundWon: (rounds, most) => `${rounds} de ${most} rondas`
  },

  pong: {
    goal: (points) => `Gana la partida quien llega primero a ${points} ${points === 1 ? "punto" : "puntos"}.`,
    keysOfTwo: "↑ ↓ o W S para moverte",
    keys: "Flechas o WASD para moverte por tu lado",
    players: "Jugadores",
    points: "Puntos para ganar",
    absence: "Si alguien se desconecta",
    lag: "Compensación de latencia",
    lagOn: "sí",
    lagOff: "no",
    botPlays: "lo sustituye un bot",
    forfeits: "pierde la partida",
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
    goal:
      "Una demostración de Raft, en la que una mayoría confirma cada jugada. La última ciudad en pie gana la ronda.",
    keys: "Haz clic en una ciudad o pulsa su número para atacarla",
    choose: "Elige una ciudad para atacar",
    onItsWay: "pendiente",
    term: (term) => `MANDATO ${term}`,
    noLeader: "sin líder",
    leads: (name) => `líder: ${name}`,
    committed: (index) => `índice confirmado ${index}`,
    own: (name) => `${name} (tú)`,
    youStand: "Has ganado",
    stands: (name) => `Gana ${name}`,
    lastOf: (round, won) => `Última ciudad en pie de la ronda ${round}${won > 1 ? ` · ${won} rondas ganadas` : ""}`,
    cityFallen: "destruida",
    cityAway: "sin conexión",
    cityWaits: "próxima ronda",
    again: "Otra vez",
    asked: "Empezando…",
    you: "Tú",
    youToo: "ti",
    hits: forms(" da un golpe a ", " das un golpe a "),
    damage: (damage, left) => `: −${damage}, quedan ${left}`,
    misses: forms(" llega tarde para golpear a ", " llegas tarde para golpear a "),
    falls: forms(" cae ante ", " caes ante "),
    fallen: forms(" ha caído", " has caído"),
    void: "tarde",
    joined: forms(" funda una ciudad", " tienes una ciudad. Elige otra para atacar"),
    away: forms(" está sin conexión", " estás sin conexión"),
    back: forms(" ha vuelto", " has vuelto"),
    left: forms(" se ha ido", " te has ido"),
    won: forms(" tiene la última ciudad en pie", " tienes la última ciudad en pie"),
    calls: forms(" inicia la siguiente ronda", " inicias la siguiente ronda"),
    brief: {
      joined: forms(" se une", " te unes"),
      away: forms(" se desconecta", " te desconectas"),
      back: forms(" vuelve", " vuelves"),
      left: forms(" se va", " te vas"),
      won: forms(" gana", " ganas"),
      again: forms(" inicia otra", " inicias otra")
    },
    events: "JUGADAS"
  }
}
