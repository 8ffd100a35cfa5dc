/** Translates the debug panel into the page's language. Its phrases load with the panel, not with the page. */
import { inEnglish, type Translate } from "../../../core/diagnosis/trace/Words.ts"
import { words } from "../words/words.ts"

/**
 * The debug panel's texts in English, German and Spanish. Nodes write their traces in English, so a text is looked up
 * by its English form, in which `{0}`, `{1}` and `{2}` stand for names and numbers. The first row that fits is used.
 */
const phrases: ReadonlyArray<readonly [en: string, de: string, es: string]> = [
  // The panel
  ["Debug panel", "Diagnose", "Panel de depuración"],
  ["This client", "Dieser Client", "Este cliente"],
  ["This cluster", "Dieser Cluster", "Este clúster"],
  ["Close", "Schließen", "Cerrar"],
  ["delay", "Verzögerung", "retardo"],
  ["jitter", "Jitter", "variación"],
  ["loss", "Verlust", "pérdida"],
  ["Slowest frame, ms", "Längster Frame, ms", "Peor fotograma, ms"],
  ["Round trip, ms", "Umlaufzeit, ms", "Ida y vuelta, ms"],
  ["Epoch", "Epoche", "Época"],
  ["Epochs", "Epochen", "Épocas"],
  ["Ticks/s", "Ticks/s", "Ticks/s"],
  ["Mispredicted px/s", "Korrigierte px/s", "Px corregidos/s"],
  ["Ticks predicted", "Ticks im Voraus", "Ticks predichos"],
  ["Corrections/s", "Korrekturen/s", "Correcciones/s"],
  ["Bytes in/s", "Bytes ein/s", "Bytes recib./s"],
  ["Bytes out/s", "Bytes aus/s", "Bytes env./s"],
  ["Messages in/s", "Nachrichten ein/s", "Mensajes recib./s"],
  ["Messages out/s", "Nachrichten aus/s", "Mensajes env./s"],
  ["Recent events", "Letzte Ereignisse", "Últimos eventos"],
  ["input {0} from {1}", "Eingabe {0} von {1}", "entrada {0} de {1}"],
  ["match stage: {0}", "Phase des Matches: {0}", "fase de la partida: {0}"],
  ["epoch {0} starts", "Epoche {0} beginnt", "empieza la época {0}"],
  ["{0} joins", "{0} kommt dazu", "{0} se une"],
  ["{0} leaves", "{0} geht", "{0} se va"],
  ["{0} is away", "{0} ist abwesend", "{0} está ausente"],
  ["{0} is back", "{0} ist zurück", "{0} ha vuelto"],
  ["Loading traces…", "Traces werden geladen …", "Cargando las trazas…"],
  [
    "No diagram: tracing is off, or the node is not responding.",
    "Kein Diagramm: Tracing ist aus, oder der Knoten antwortet nicht.",
    "No hay diagrama: las trazas están desactivadas o el nodo no responde."
  ],
  ["Go live", "Live", "En directo"],
  ["Pause", "Pause", "Pausa"],
  ["Last 30 s", "Letzte 30 s", "Últimos 30 s"],
  ["Save for the lab", "Fürs Labor speichern", "Guardar para el laboratorio"],
  ["Time", "Zeit", "Tiempo"],
  ["What happened", "Was passiert ist", "Qué ha pasado"],
  ["Why?", "Warum?", "¿Por qué?"],
  ["Show all", "Alle zeigen", "Mostrar todo"],
  ["Click for cause", "Klick zeigt die Ursache", "Haz clic para ver la causa"],
  [
    "Messages between the nodes. The event list gives the same information as text.",
    "Nachrichten zwischen den Knoten. Die Ereignisliste enthält dasselbe als Text.",
    "Mensajes entre los nodos. La lista de eventos da la misma información como texto."
  ],
  ["At {0}.", "Bei {0}.", "A los {0}."],
  ["Sent at {0}; has not arrived.", "Gesendet bei {0}; nicht angekommen.", "Enviado a los {0}; no ha llegado."],
  ["Sent at {0}; took {1} ms.", "Gesendet bei {0}; {1} ms unterwegs.", "Enviado a los {0}; tardó {1} ms."],
  // Roles and notes
  ["host", "Host", "anfitrión"],
  ["follower", "Follower", "seguidor"],
  ["no host", "kein Host", "sin anfitrión"],
  ["dead", "ausgefallen", "caído"],
  ["first tick", "erster Tick", "primer tick"],
  ["no record", "kein Trace", "sin traza"],
  ["last heard", "zuletzt gehört", "último mensaje"],
  ["{0} has no host.", "{0} hat keinen Host.", "{0} no tiene anfitrión."],
  ["{0} hosts in epoch {1}.", "{0} ist Host in Epoche {1}.", "{0} es el anfitrión en la época {1}."],
  ["{0} follows {1} in epoch {2}.", "{0} folgt {1} in Epoche {2}.", "{0} sigue a {1} en la época {2}."],
  [
    "{0} suspects {1}: no heartbeats are arriving.",
    "{0} hält {1} für ausgefallen: Es kommen keine Heartbeats an.",
    "{0} sospecha de {1}: no llegan latidos."
  ],
  ["{0} hears {1} again.", "{0} hört {1} wieder.", "{0} vuelve a oír a {1}."],
  [
    "{0}'s link to {1} is down ({2}).",
    "Die Verbindung von {0} zu {1} ist beendet ({2}).",
    "La conexión de {0} con {1} se ha cerrado ({2})."
  ],
  [
    "{0} shows tick {1}, its first of epoch {2}.",
    "{0} zeigt Tick {1}, den ersten der Epoche {2}.",
    "{0} muestra el tick {1}, el primero de la época {2}."
  ],
  [
    "{0} notifies its players that {1} ticks were rolled back.",
    "{0} meldet den Spielern, dass {1} Ticks zurückgenommen wurden.",
    "{0} avisa a sus jugadores de que se han deshecho {1} ticks."
  ],
  [
    "{0} left no record. This lane shows what the other nodes saw of it.",
    "Von {0} gibt es keinen Trace. Die Spur zeigt, was die anderen Knoten gesehen haben.",
    "{0} no dejó traza. Este carril muestra lo que vieron los demás nodos."
  ],
  ["The last message from {0}.", "Die letzte Nachricht von {0}.", "El último mensaje de {0}."],
  ["hosts, epoch {0}", "Host, Epoche {0}", "anfitrión, época {0}"],
  ["follows {0}", "folgt {0}", "sigue a {0}"],
  ["suspects {0}", "vermisst {0}", "sospecha de {0}"],
  ["hears {0}", "hört {0}", "oye a {0}"],
  ["{0} is gone", "{0} ist weg", "{0} ya no está"],
  ["loses {0} ticks", "verliert {0} Ticks", "pierde {0} ticks"],
  // Labels of messages. Names from the protocol, such as ELECTION, stay as they are.
  ["accepted, epoch {0}", "angenommen, Epoche {0}", "aceptado, época {0}"],
  ["refused, epoch {0}", "abgelehnt, Epoche {0}", "rechazado, época {0}"],
  ["withdrawn, epoch {0}", "zurückgezogen, Epoche {0}", "retirado, época {0}"],
  ["COORDINATOR, epoch {0}", "COORDINATOR, Epoche {0}", "COORDINATOR, época {0}"],
  ["I am in epoch {0}", "ich bin in Epoche {0}", "estoy en la época {0}"],
  ["my side has {0}", "meine Seite hat {0}", "mi lado tiene {0}"],
  ["which host?", "welcher Host?", "¿qué anfitrión?"],
  ["how far?", "wie weit?", "¿hasta dónde?"],
  ["this far", "so weit", "hasta aquí"],
  ["pre-vote? term {0}", "Vorwahl? Term {0}", "¿prevoto? mandato {0}"],
  ["pre-vote granted", "Vorwahl: ja", "prevoto concedido"],
  ["pre-vote refused", "Vorwahl: nein", "prevoto denegado"],
  ["vote? term {0}", "Stimme? Term {0}", "¿voto? mandato {0}"],
  ["vote granted, term {0}", "Stimme: ja, Term {0}", "voto concedido, mandato {0}"],
  ["vote refused, term {0}", "Stimme: nein, Term {0}", "voto denegado, mandato {0}"],
  // What the messages mean
  ["I am here. Who else is?", "Ich bin da. Wer noch?", "Estoy aquí. ¿Quién más?"],
  ["I am here too.", "Ich bin auch da.", "Yo también estoy aquí."],
  [
    "let's connect. This is my identity and my game.",
    "Verbinden wir uns. Das sind meine Identität und mein Spiel.",
    "Conectémonos. Estos son mi identidad y mi juego."
  ],
  ["I hear you, and I run the same game.", "Ich höre dich und habe dasselbe Spiel.", "Te oigo y tengo el mismo juego."],
  ["I hear you too: the link is up.", "Ich höre dich auch: Die Verbindung steht.", "Yo también te oigo: hay conexión."],
  ["this link is still working.", "Diese Verbindung funktioniert noch.", "Esta conexión sigue funcionando."],
  ["these are the nodes I can reach.", "Diese Knoten erreiche ich.", "Estos son los nodos que alcanzo."],
  ["I am still here.", "Ich bin noch da.", "Sigo aquí."],
  [
    "your id is higher than mine. Are you there?",
    "Deine ID ist höher als meine. Bist du da?",
    "Tu id es mayor que el mío. ¿Estás ahí?"
  ],
  ["I am here. Leave it to me.", "Ich bin da. Überlass es mir.", "Estoy aquí. Déjamelo a mí."],
  [
    "I am the host from now on, with this epoch.",
    "Ab jetzt bin ich Host, mit dieser Epoche.",
    "Desde ahora soy el anfitrión, con esta época."
  ],
  [
    "I follow you, and will ignore older epochs.",
    "Ich folge dir und ignoriere ältere Epochen.",
    "Te sigo e ignoraré las épocas anteriores."
  ],
  ["no. This is the host I follow.", "Nein. Ich folge diesem Host.", "No. Sigo a este anfitrión."],
  [
    "another node thinks you are down. Are you?",
    "Ein anderer Knoten hält dich für ausgefallen. Stimmt das?",
    "Otro nodo cree que has caído. ¿Es así?"
  ],
  [
    "no election is needed: my host has just answered me.",
    "Keine Wahl nötig: Mein Host hat gerade geantwortet.",
    "No hace falta una elección: mi anfitrión acaba de responder."
  ],
  [
    "my claim has failed, so I withdraw it.",
    "Meine Kandidatur ist gescheitert, ich ziehe sie zurück.",
    "Mi candidatura ha fracasado, así que la retiro."
  ],
  [
    "I may have missed something. Who is the host?",
    "Vielleicht habe ich etwas verpasst. Wer ist Host?",
    "Quizá me he perdido algo. ¿Quién es el anfitrión?"
  ],
  ["this is the host I follow.", "Ich folge diesem Host.", "Sigo a este anfitrión."],
  [
    "we are both hosts. This is my side's weight.",
    "Wir sind beide Host. Das ist das Gewicht meiner Seite.",
    "Los dos somos anfitriones. Este es el peso de mi lado."
  ],
  [
    "your side outweighs mine, so you stay the host.",
    "Deine Seite wiegt mehr, also bleibst du Host.",
    "Tu lado pesa más, así que sigues siendo el anfitrión."
  ],
  [
    "I am stopping after this event. Continue from there.",
    "Nach diesem Ereignis höre ich auf. Mach dort weiter.",
    "Me detengo tras este evento. Continúa desde ahí."
  ],
  ["how far does your log go?", "Wie weit reicht dein Log?", "¿Hasta dónde llega tu registro?"],
  ["my log ends here.", "Mein Log endet hier.", "Mi registro termina aquí."],
  [
    "your log goes furthest. Send me your state.",
    "Dein Log reicht am weitesten. Schick mir deinen Zustand.",
    "Tu registro llega más lejos. Envíame tu estado."
  ],
  ["this is my state.", "Das ist mein Zustand.", "Este es mi estado."],
  [
    "these events do not continue my log.",
    "Diese Ereignisse schließen nicht an mein Log an.",
    "Estos eventos no continúan mi registro."
  ],
  ["replace your state with this one.", "Ersetze deinen Zustand durch diesen.", "Sustituye tu estado por este."],
  [
    "here are the next events of the log.",
    "Hier sind die nächsten Ereignisse des Logs.",
    "Aquí van los siguientes eventos del registro."
  ],
  [
    "a majority holds the log up to here, so clients may see it.",
    "Eine Mehrheit hat das Log bis hier, also dürfen Clients es sehen.",
    "Una mayoría tiene el registro hasta aquí, así que los clientes pueden verlo."
  ],
  ["I hold the log up to here.", "Ich habe das Log bis hier.", "Tengo el registro hasta aquí."],
  [
    "these are all my inputs that no view has acknowledged.",
    "Das sind alle meine noch unbestätigten Eingaben.",
    "Estas son todas mis entradas sin confirmar."
  ],
  [
    "apply this batch of actions, unless you already have.",
    "Wende diese Aktionen an, falls noch nicht geschehen.",
    "Aplica estas acciones si aún no lo has hecho."
  ],
  ["would you vote for me?", "Würdest du für mich stimmen?", "¿Votarías por mí?"],
  ["this is how I would vote.", "So würde ich stimmen.", "Así votaría."],
  ["vote for me in this term.", "Stimm in diesem Term für mich.", "Vota por mí en este mandato."],
  ["I have one vote in each term.", "Ich habe in jedem Term eine Stimme.", "Tengo un voto en cada mandato."],
  [
    "add these entries to your log. It is committed up to here.",
    "Häng diese Einträge an dein Log an. Bis hier ist es festgeschrieben.",
    "Añade estas entradas a tu registro. Está confirmado hasta aquí."
  ],
  [
    "my log matches yours up to here.",
    "Mein Log stimmt bis hier mit deinem überein.",
    "Mi registro coincide con el tuyo hasta aquí."
  ],
  [
    "my log differs here. Go further back.",
    "Mein Log weicht hier ab. Geh weiter zurück.",
    "Mi registro difiere aquí. Retrocede más."
  ],
  ["your term is over.", "Dein Term ist vorbei.", "Tu mandato ha terminado."],
  ["add this command to the log.", "Häng diesen Befehl an das Log an.", "Añade esta orden al registro."],
  ["I still lead.", "Ich führe noch.", "Sigo siendo el líder."],
  ["I still follow.", "Ich folge noch.", "Te sigo todavía."],
  ["this is the Raft group that I am in.", "In dieser Raft-Gruppe bin ich.", "Este es mi grupo de Raft."]
]

const patternOf = (english: string): RegExp =>
  new RegExp(`^${english.replace(/[.?()]/g, "\\$&").replace(/\{\d\}/g, "(.{1,100}?)")}$`)

/** A text that has no translation stays in English. */
export const translatorOf = (locale: string): Translate => {
  const column = ["en", "de", "es"].indexOf(locale.split("-")[0]!)
  if (column < 1) return inEnglish
  const rows = phrases.map((row) => [patternOf(row[0]), row[column]!] as const)
  return (english) => {
    for (const [pattern, translation] of rows) {
      const found = pattern.exec(english)
      if (found !== null) return translation.replace(/\{(\d)\}/g, (_, at) => found[Number(at) + 1]!)
    }
    return english
  }
}

export const translate = translatorOf(words.locale)
