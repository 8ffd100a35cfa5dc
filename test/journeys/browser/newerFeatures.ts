/** Finds features that the oldest supported browsers, Safari 15.5 and Chrome 108, lack. */
import { readdirSync, readFileSync } from "node:fs"

const newer = new RegExp(
  [
    /\.(roundRect|toSorted|toReversed|toSpliced|withResolvers|fromAsync|isSubsetOf|isWellFormed|toWellFormed)\(/,
    /(Object|Map)\.groupBy|URL\.(canParse|parse)\(|AbortSignal\.(timeout|any)|color-mix\(|\(\?<[=!]/
  ].map(({ source }) => source).join("|")
)

/** The first such feature in each file under `folder`. */
export const newerFeaturesIn = (folder: string): ReadonlyArray<string> =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.([jt]sx?|css|html)$/.test(name) && !/phaser|\.test\./.test(name))
    .flatMap((name) => newer.exec(readFileSync(`${folder}/${name}`, "utf8"))?.[0].concat(` in ${name}`) ?? [])
