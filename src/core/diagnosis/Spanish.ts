/** The text of each diagnosis in Spanish. */
import type { Wording } from "./English.ts"

const addTurn = "El desarrollador del juego puede solucionarlo con un servidor TURN."
const addTcp = "El desarrollador del juego puede solucionarlo con un servidor TURN por TCP."
const otherNetwork = `Prueba con otra red o desactiva tu VPN. ${addTurn}`
const addRelay =
  "El desarrollador del juego debe ofrecer un servidor TURN o «hostless meet», o desactivar el modo de solo relé."

export const spanish: Wording = {
  cannotJoin: "Aún no puedes unirte",
  somebody: "otro jugador",
  cannotConnect: (peer) => `No se puede conectar con ${peer}.`,
  causes: {
    "other-version": [
      "El juego se ha actualizado y no todos tienen la misma versión.",
      "Quienes lo abrieron antes de la actualización deben recargarlo."
    ],
    "other-game": [
      "Alguien ha abierto esta invitación con otro juego.",
      "Todos deben abrir el enlace tal como se envió."
    ],
    "other-settings": [
      "No todos ejecutan el juego con la misma configuración.",
      "Todos deben recargar el juego. Un servidor debe unirse con el enlace completo."
    ],
    "game-full": ["La partida no admite más dispositivos.", "Inténtalo de nuevo cuando alguien salga."],
    "same-node": [
      "El mismo jugador ya está en la partida desde otra pestaña u otro dispositivo.",
      "Cierra allí el juego o abre el enlace en una ventana privada."
    ],
    "not-admitted": [
      "La partida está cerrada o el jugador ha sido expulsado.",
      "Quien empezó la partida puede abrirla en «Invitar»."
    ],
    "handshake-failed": [
      "La conexión funciona, pero los dos dispositivos no se entienden.",
      "Todos deben recargar el juego."
    ],
    "no-webrtc-here": [
      "WebRTC está desactivado en este navegador, y el juego lo necesita.",
      "Actívalo o usa otro navegador. El desarrollador del juego puede solucionarlo con «hostless meet»."
    ],
    "no-webrtc-there": [
      "WebRTC está desactivado en su navegador, y el juego lo necesita.",
      "Pídele que use otro navegador. El desarrollador del juego puede solucionarlo con «hostless meet»."
    ],
    "meeting-unreachable": [
      "El servidor de encuentro no responde, así que los nuevos jugadores no pueden encontrar la partida.",
      "Comprueba tu conexión a internet. Si funciona, puede que el servidor esté caído."
    ],
    "meeting-refused": [
      "El servidor de encuentro rechaza los mensajes de esta partida, así que los nuevos jugadores no pueden encontrarla.",
      "Inténtalo más tarde. El desarrollador del juego puede indicar otro servidor de encuentro."
    ],
    "meeting-rate-limited": [
      "El servidor de encuentro limita tus mensajes, así que puede que los nuevos jugadores no encuentren la partida.",
      "Espera unos minutos; el juego sigue intentándolo. Su desarrollador puede indicar otro servidor de encuentro."
    ],
    "meeting-full": [
      "El servidor de encuentro está lleno o no tiene plazas libres para esta sala o tu red.",
      "Cierra otras pestañas del juego o espera a que alguien salga. El operador del servidor puede aumentar los límites."
    ],
    "meeting-misnamed": [
      "La configuración del juego contiene una dirección no válida para el servidor de encuentro.",
      "El desarrollador del juego debe corregirla, y puede comprobarla con «hostless doctor»."
    ],
    "wrong-clock": [
      "El reloj de este dispositivo no está en hora, así que el servidor de encuentro rechaza sus mensajes.",
      "Activa la fecha y hora automáticas en los ajustes del dispositivo y recarga el juego."
    ],
    nobody: [
      "Nadie más tiene abierta esta partida.",
      "Pide a quien te invitó que abra el enlace y comprueba que sea el más reciente."
    ],
    "no-answer": [
      "Está en la sala, pero no responde.",
      "Puede que su dispositivo esté en reposo o sobrecargado. Pídele que vuelva a abrir el juego."
    ],
    "too-slow": [
      "La conexión a través del servidor de encuentro es demasiado lenta o se corta a menudo.",
      "Puede que un dispositivo o una red estén sobrecargados. Cierra otras pestañas y aplicaciones, o prueba con otra red."
    ],
    "overloaded-here": [
      "Este dispositivo está sobrecargado.",
      "Cierra otras pestañas y aplicaciones. El juego sigue intentando conectarse."
    ],
    "overloaded-there": [
      "Su dispositivo está sobrecargado.",
      "Pídele que cierre otras pestañas y aplicaciones. El juego sigue intentando conectarse."
    ],
    "no-stun": [
      "No se ha indicado ningún servidor STUN, así que los jugadores de redes distintas no encuentran una ruta entre sí.",
      "Jugad en la misma red o pide al desarrollador del juego que indique un servidor STUN. "
      + "Si ya estáis en la misma red, puede que la conexión solo sea lenta o que la bloquee un cortafuegos."
    ],
    "stun-unreachable": [
      "Ningún servidor STUN responde. O los servidores están caídos, o UDP está bloqueado en ambos lados.",
      "Prueba con otra red. El desarrollador del juego puede comprobar los servidores con «hostless doctor»."
    ],
    "udp-blocked-here": [
      "Parece que tu red bloquea UDP: el servidor STUN responde a la otra parte, pero no a ti.",
      `Prueba con otra red o desactiva tu VPN. ${addTcp}`
    ],
    "udp-blocked-there": [
      "Parece que su red bloquea UDP: el servidor STUN te responde a ti, pero no a la otra parte.",
      `Pídele que pruebe con otra red. ${addTcp}`
    ],
    "strict-nat-both": ["Los dos estáis detrás de un NAT estricto, que no permite una conexión directa.", otherNetwork],
    "strict-nat-here": [
      "Estás detrás de un NAT estricto, y su router o cortafuegos no deja pasar tus paquetes.",
      otherNetwork
    ],
    "strict-nat-there": [
      "Está detrás de un NAT estricto, y tu router o cortafuegos no deja pasar sus paquetes.",
      `Pídele que pruebe con otra red. ${addTurn}`
    ],
    "no-route": [
      "No se ha encontrado una ruta directa. Puede que lo impida un NAT estricto o un cortafuegos.",
      otherNetwork
    ],
    "relay-only-here": [
      "Estás en el modo de solo relé, que oculta tu dirección IP, y no hay ningún relé disponible.",
      addRelay
    ],
    "relay-only-there": [
      "Está en el modo de solo relé, que oculta su dirección IP, y no hay ningún relé disponible.",
      addRelay
    ],
    "credentials-failed": [
      "No se han podido obtener las credenciales del servidor TURN.",
      "Inténtalo más tarde. El desarrollador del juego puede comprobar su URL con «hostless doctor»."
    ],
    "turn-refused": [
      "El servidor TURN ha rechazado las credenciales o no le queda capacidad.",
      "Recarga el juego. Si no sirve, su desarrollador debe comprobar el secreto y las cuotas del servidor TURN."
    ],
    "turn-unreachable": [
      "El servidor TURN no responde.",
      "Prueba con otra red. El desarrollador del juego puede comprobar el servidor con «hostless doctor»."
    ],
    "turn-no-traffic": [
      "El servidor TURN ha aceptado las credenciales, pero el tráfico no pasa por él.",
      "El desarrollador del juego debe comprobar la dirección pública del servidor TURN y abrir sus puertos de relé."
    ],
    "quota-used-up": [
      "Esta sala ha agotado su cuota de tráfico en el servidor de encuentro.",
      "Inténtalo más tarde o con otra red. El desarrollador del juego puede aumentar la cuota o añadir un servidor TURN."
    ]
  },
  routes: { direct: "directa", player: "vía un jugador", turn: "vía TURN", meet: "vía servidor de encuentro" },
  through: (player) => `vía ${player}`
}
