/** Finds features that the oldest supported browsers, Safari 15.5 and Chrome 108, lack. */
import { readdirSync, readFileSync } from "node:fs"

const newer = new RegExp(
  [
    /\.(roundRect|toSorted|toReversed|toSpliced|withResolvers|fromAsync|isSubsetOf|isWellFormed|toWellFormed)\(/,
    /\.(getOrInsert|getOrInsertComputed|toBase64|fromBase64|setFromBase64|setFromHex)\(/,
    // The noble libraries call these only if they exist, and their points have a `toHex` of their own.
    /(?<!this|[(,][\w$]+\) ?(try ?\{)?return [\w$]+)\.(toHex|fromHex)\(/,
    /(Object|Map)\.groupBy|URL\.(canParse|parse)\(|(?<!`)AbortSignal\.(timeout|any)|color-mix\(|\(\?<[=!]/
  ].map(({ source }) => source).join("|")
)

/** The first such feature in each file under `folder`. */
export const newerFeaturesIn = (folder: string): ReadonlyArray<string> =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => /\.([jt]sx?|css|html)$/.test(name) && !/phaser|\.test\./.test(name))
    .flatMap((name) => newer.exec(readFileSync(`${folder}/${name}`, "utf8"))?.[0].concat(` in ${name}`) ?? [])
