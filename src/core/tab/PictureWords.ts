/** The names of the pictures that confirm a code, for a call, a screen reader or a device that lacks the emoji. */
import { inLanguage } from "../data/text/Language.ts"
import { pictures } from "./CodeCheck.ts"

/** In the order of `pictures`. An underscore stands for a space. */
const names = {
  en: `dog cat lion horse unicorn pig elephant rabbit panda rooster penguin turtle fish octopus butterfly flower
    tree cactus mushroom globe moon fire banana apple strawberry corn pizza cake robot hat glasses spanner
    Santa thumbs_up umbrella hourglass alarm_clock gift light_bulb book paperclip padlock key hammer flag train bicycle rocket
    trophy ball guitar trumpet bell anchor headphones pin bee snake crab rainbow ice_cream balloon crown house`,
  de: `Hund Katze Löwe Pferd Einhorn Schwein Elefant Hase Panda Hahn Pinguin Schildkröte Fisch Krake Schmetterling Blume
    Baum Kaktus Pilz Erde Mond Feuer Banane Apfel Erdbeere Mais Pizza Torte Roboter Hut Brille Schraubenschlüssel
    Weihnachtsmann Daumen_hoch Regenschirm Sanduhr Wecker Geschenk Glühbirne Buch Büroklammer Schloss Schlüssel Hammer Flagge Zug Fahrrad Rakete
    Pokal Ball Gitarre Trompete Glocke Anker Kopfhörer Pinnnadel Biene Schlange Krebs Regenbogen Eis Luftballon Krone Haus`,
  es: `perro gato león caballo unicornio cerdo elefante conejo panda gallo pingüino tortuga pez pulpo mariposa flor
    árbol cactus seta mundo luna fuego plátano manzana fresa maíz pizza tarta robot sombrero gafas llave_inglesa
    Papá_Noel pulgar_arriba paraguas reloj_de_arena despertador regalo bombilla libro clip candado llave martillo bandera tren bicicleta cohete
    trofeo balón guitarra trompeta campana ancla auriculares chincheta abeja serpiente cangrejo arcoíris helado globo corona casa`
}

/** Such as "dog, moon, key", in the first of the `preferred` languages that is supported, or else in English. */
export const wordsOf = (check: string, preferred: ReadonlyArray<string> = []): string => {
  const all = inLanguage(names, preferred).split(/\s+/)
  return check.split(" ").map((picture) => all[pictures.indexOf(picture)]!.replaceAll("_", " ")).join(", ")
}
