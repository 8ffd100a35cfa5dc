/**
 * Finds the changes between two versions of a type that can break a program. Plain assignability is too strict for
 * this: schemas and service tags are invariant, so it would reject every new field. Allowed here are new optional
 * members, new members of values that programs only read, and new variants of a union.
 */
import { type Ts, ts } from "./compiler.ts"

/** Whether programs receive a value of the type (`out`) or supply one (`in`). */
export type Direction = "out" | "in"

type Changes = ReadonlyArray<string>

const flip = (direction: Direction): Direction => direction === "out" ? "in" : "out"
const membersOf = (type: Ts.Type): ReadonlyArray<Ts.Type> =>
  type.isUnion() ? type.types : type.flags & ts.TypeFlags.Never ? [] : [type]
const isOptional = ({ flags }: Ts.Symbol): boolean => (flags & ts.SymbolFlags.Optional) !== 0
const isObject = (type: Ts.Type): boolean =>
  type.isIntersection() ? type.types.every(isObject) : (type.flags & ts.TypeFlags.Object) !== 0
/** A type such as `G & { … }`. It is never assignable to its copy in another file, which has another `G`. */
const extendsParameter = (type: Ts.Type): type is Ts.IntersectionType =>
  type.isIntersection() && type.types.some((part) => part.isTypeParameter())
const isFromDependency = (symbol: Ts.Symbol | undefined): boolean =>
  symbol?.declarations?.every((node) => node.getSourceFile().fileName.includes("/node_modules/")) ?? false
const isReference = (type: Ts.Type): type is Ts.TypeReference =>
  ((type as Ts.ObjectType).objectFlags & ts.ObjectFlags.Reference) !== 0

/** The roles of the type arguments of Effect's own types. */
const roles: Readonly<Record<string, ReadonlyArray<"value" | "provides" | "fails with" | "requires">>> = {
  Effect: ["value", "fails with", "requires"],
  Stream: ["value", "fails with", "requires"],
  Layer: ["provides", "fails with", "requires"]
}

export class TypeChanges {
  private readonly seen = new Map<Ts.Type, Map<Ts.Type, Partial<Record<Direction, Changes>>>>()

  /** `nameOf` finds the export that both types stand for, so that a change is reported once, where it is declared. */
  constructor(
    private readonly checker: Ts.TypeChecker,
    private readonly nameOf: (old: Ts.Type, now: Ts.Type) => string | undefined
  ) {}

  between(old: Ts.Type, now: Ts.Type, direction: Direction, path: string): Changes {
    if (old === now) return []
    // Programs name this type as `SeatId`, so they lose its brand together with the package.
    if (old.isIntersection() && this.checker.typeToString(old).includes("\"hostless/SeatId\"") && !isObject(old)) {
      return this.between(this.checker.getNumberType(), now, direction, path)
    }
    const byNew = this.seen.get(old) ?? new Map<Ts.Type, Partial<Record<Direction, Changes>>>()
    const results = byNew.get(now) ?? {}
    // Unnamed primitives are shared by unrelated members, which each need their own report.
    if (membersOf(old).some(isObject)) this.seen.set(old, byNew.set(now, results))
    if (results[direction] !== undefined) return results[direction]
    results[direction] = [] // Ends the recursion of recursive types.
    return results[direction] = [...new Set(this.compare(old, now, direction, this.nameOf(old, now) ?? path))]
  }

  private compare(old: Ts.Type, now: Ts.Type, direction: Direction, path: string): Changes {
    if (old.isUnion() || now.isUnion()) return this.unions(old, now, direction, path)
    // Types that depend on a type parameter cannot be compared across two declarations.
    if ((old.flags | now.flags) & ts.TypeFlags.InstantiableNonPrimitive) return []
    if (extendsParameter(old) && extendsParameter(now) && old.types.length === now.types.length) {
      return old.types.flatMap((part, index) => this.between(part, now.types[index]!, direction, path))
    }
    if (!isObject(old) || !isObject(now)) return this.assignable(old, now, direction, path)
    const [oldDecoded, newDecoded] = [old, now].map((type) => type.getProperty("ast") && this.member(type, "Type"))
    if (oldDecoded && newDecoded) return this.between(oldDecoded, newDecoded, direction, path)
    if (isReference(old) && isReference(now) && this.isSameContainer(old, now)) {
      return this.typeArguments(old, now, direction, path)
    }
    const isOpaque = (type: Ts.Type): boolean =>
      this.checker.isTupleType(type) || (isFromDependency(type.symbol) && type.symbol.name !== "__type")
    return isOpaque(old) || isOpaque(now) ? this.assignable(old, now, direction, path) : [
      ...this.properties(old, now, direction, path),
      ...this.service(old, now, path),
      ...this.signatures(old.getCallSignatures(), now.getCallSignatures(), direction, path),
      ...this.signatures(old.getConstructSignatures(), now.getConstructSignatures(), direction, path)
    ]
  }

  private assignable(old: Ts.Type, now: Ts.Type, direction: Direction, path: string): Changes {
    const { checker } = this
    // The value of a constant may change, and a result that was void may become anything.
    const received = old.isLiteral() && !path.endsWith("._tag") ? checker.getBaseTypeOfLiteralType(old) : old
    const fits = direction === "in"
      ? checker.isTypeAssignableTo(old, now)
      : (old.flags & ts.TypeFlags.Void) !== 0 || checker.isTypeAssignableTo(now, received)
    return fits ? [] : [`${path}: its type changed`]
  }

  private member(type: Ts.Type, name: string): Ts.Type | undefined {
    const symbol = type.getProperty(name)
    return symbol && this.checker.getTypeOfSymbol(symbol)
  }

  /** The name of a union's variant, a service or an error. */
  private label(type: Ts.Type): string | undefined {
    const found = [type, ...isObject(type) ? ["_tag", "kind", "Id"].map((name) => this.member(type, name)) : []]
      .find((one) => one?.isLiteral())
    return found?.isLiteral() ? JSON.stringify(found.value) : undefined
  }

  private unions(old: Ts.Type, now: Ts.Type, direction: Direction, path: string): Changes {
    const [before, after] = [membersOf(old), membersOf(now)]
    const closest = (pairs: ReadonlyArray<readonly [Ts.Type, Ts.Type]>, at: string): Changes | undefined =>
      pairs.filter(([a, b]) => isObject(a) === isObject(b) || (a.flags | b.flags) & ts.TypeFlags.AnyOrUnknown)
        .map(([a, b]) => this.between(a, b, direction, at)).sort((a, b) => a.length - b.length)[0]
    const kept = before.flatMap((variant) => {
      const label = this.label(variant)
      if (label === undefined && direction === "out") return []
      const same = after.filter((one) => this.label(one) === label)
      const candidates = same.length > 0 ? same : after.filter((one) => this.label(one) === undefined)
      const at = label !== undefined && isObject(variant) ? `${path}<${label}>` : path
      return closest(candidates.map((one) => [variant, one]), at)
        ?? [`${path}: ${label === undefined ? "its type changed" : `${label} was removed`}`]
    })
    if (direction === "in") return kept
    const hasVariants = before.some((variant) => this.label(variant) !== undefined)
    const added = after.filter((variant) => !hasVariants || this.label(variant) === undefined)
      .flatMap((variant) => closest(before.map((one) => [one, variant]), path) ?? [`${path}: its type changed`])
    return [...kept, ...added]
  }

  private isSameContainer(old: Ts.TypeReference, now: Ts.TypeReference): boolean {
    const { checker } = this
    // Tuples with labelled elements have a different target in each declaration file.
    const [before, after] = [old, now].map((type) =>
      checker.isTupleType(type) ? type.target as Ts.TupleType : undefined
    )
    if (before && after) {
      return before.readonly === after.readonly && `${before.elementFlags}` === `${after.elementFlags}`
    }
    return old.target === now.target
      ? isFromDependency(old.symbol)
      : checker.isArrayType(old) && checker.isArrayType(now)
  }

  private typeArguments(old: Ts.TypeReference, now: Ts.TypeReference, direction: Direction, path: string): Changes {
    const after = this.checker.getTypeArguments(now)
    const count = old.target.typeParameters?.length ?? 0
    return this.checker.getTypeArguments(old).slice(0, count).flatMap((argument, index) => {
      const role = roles[old.symbol?.name]?.[index] ?? "value"
      if (role === "value") return this.between(argument, after[index]!, direction, path)
      const [had, has] = [argument, after[index]!].map((type) =>
        membersOf(type).filter(isObject).map((one) => this.label(one) ?? one.symbol?.name)
      )
      return (role === "provides") === (direction === "out")
        ? had!.filter((name) => !has!.includes(name)).map((name) => `${path}: no longer ${role} ${name}`)
        : has!.filter((name) => !had!.includes(name)).map((name) => `${path}: now ${role} ${name}`)
    })
  }

  private properties(old: Ts.Type, now: Ts.Type, direction: Direction, path: string): Changes {
    const { checker } = this
    const own = (type: Ts.Type) =>
      type.getProperties().filter((symbol) =>
        !symbol.name.startsWith("__@") && symbol.name !== "prototype"
        && (["_tag", "key"].includes(symbol.name) || !isFromDependency(symbol))
      )
    const kept = own(old).flatMap((before): Changes => {
      const [after, at] = [now.getProperty(before.name), `${path}.${before.name}`]
      if (after === undefined) return [`${at}: removed`]
      if (isOptional(before) !== isOptional(after) && isOptional(after) === (direction === "out")) {
        return [`${at}: now ${isOptional(after) ? "optional" : "required"}`]
      }
      return this.between(checker.getTypeOfSymbol(before), checker.getTypeOfSymbol(after), direction, at)
    })
    // Programs get an instance of a class from its constructor or from the package, so it has any new members.
    const isWrittenByPrograms = direction === "in" && !(old.isClass() && now.isClass())
    const added = own(now).filter((one) => isWrittenByPrograms && !isOptional(one) && !old.getProperty(one.name))
    const [oldValues, newValues] = [old.getStringIndexType(), now.getStringIndexType()]
    return [
      ...kept,
      ...added.map(({ name }) => `${path}.${name}: new and required`),
      ...oldValues && newValues ? this.between(oldValues, newValues, direction, `${path}[]`) : []
    ]
  }

  /** Programs both use and implement the service behind a tag. */
  private service(old: Ts.Type, now: Ts.Type, path: string): Changes {
    const [before, after] = [old, now].map((type) => type.getProperty("key") && this.member(type, "Service"))
    return before && after ? (["out", "in"] as const).flatMap((way) => this.between(before, after, way, path)) : []
  }

  private signatures(
    old: ReadonlyArray<Ts.Signature>,
    now: ReadonlyArray<Ts.Signature>,
    direction: Direction,
    path: string
  ): Changes {
    return old.flatMap((before) =>
      now.map((after) => this.signature(before, after, direction, path)).sort((a, b) => a.length - b.length)[0]
        ?? [`${path}: no longer callable`]
    )
  }

  private signature(old: Ts.Signature, now: Ts.Signature, direction: Direction, path: string): Changes {
    const { checker } = this
    const required = ({ parameters }: Ts.Signature): number =>
      parameters.filter(({ valueDeclaration: node }) =>
        node !== undefined && ts.isParameter(node) && !node.dotDotDotToken && !checker.isOptionalParameter(node)
      ).length
    const parameters = old.parameters.flatMap((before, index) => {
      const [after, at] = [now.parameters[index], `${path}(argument ${index + 1})`]
      return after === undefined
        ? [`${at}: removed`]
        : this.between(checker.getTypeOfSymbol(before), checker.getTypeOfSymbol(after), flip(direction), at)
    })
    return [
      ...direction === "out" && required(now) > required(old) ? [`${path}: requires more arguments`] : [],
      ...parameters,
      ...this.between(old.getReturnType(), now.getReturnType(), direction, `${path}()`)
    ]
  }
}
