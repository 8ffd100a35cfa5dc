/** Reads a game's packed views by their descriptions. It cannot write them. */
import type { SchemaAST } from "effect"
import { decoded, faultIn, guardOf, type Node, passes } from "../../../protocol/described/Description.ts"
import { Unreadable } from "../../data/codec/Bits.ts"
import { compileWith } from "../../data/codec/Compiler.ts"
import type { CodecTools } from "../../data/codec/Tools.ts"
import { type ViewCodec, type Viewed, withoutForesight, withOwnViews } from "./PlainViewCodec.ts"

/** The descriptions of `sharedViewOf` a game and, if it has secrets, of `ownViewOf`. */
export interface DescribedViews {
  readonly shared: Node
  readonly own?: Node
}

const nodeOf = (ast: SchemaAST.AST): Node => ast as unknown as Node
const astOf = (node: Node): SchemaAST.AST => node as unknown as SchemaAST.AST

const cannotWrite = (): never => {
  throw new TypeError("A codec from a description only reads.")
}

/** A described schema has only plain values. */
const plainForm: CodecTools["plainForm"] = (ast) => ({
  of: (value) => value,
  back: (plain) => {
    const value = decoded(nodeOf(ast), plain)
    if (value === undefined) throw new Unreadable("value rejected by its schema")
    return value
  }
})

export const describedTools: CodecTools = {
  anything: astOf({ _tag: "UnknownKeyword", annotations: {} }),
  passes: (filter, value) => passes(filter as object, value),
  guardOf: (ast) => guardOf(nodeOf(ast)),
  exactGuardOf: (ast) => (value) => faultIn(nodeOf(ast), value, true) === null,
  // A reader asks only about values that the node has checked.
  foreignGuardOf: () => () => true,
  plainForm,
  sharingForm: plainForm,
  sourcesOf: cannotWrite,
  movesOf: cannotWrite,
  diff: cannotWrite
}

export const describedViewCodec = (
  { own, shared }: DescribedViews,
  game: Pick<Viewed, "ordering">,
  tools: CodecTools = describedTools
): ViewCodec => {
  const codec = withoutForesight(compileWith(tools, astOf(shared), { isView: true }), game)
  return own === undefined ? codec : withOwnViews(codec, compileWith(tools, astOf(own), { isView: true }))
}
