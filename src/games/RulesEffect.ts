/** What `effect` provides to a game's rules in the page and the program: schemas and pure data modules. All of it would be far larger. */
export {
  Array,
  Brand,
  Data,
  Either,
  Equal,
  flow,
  Function,
  identity,
  Match,
  Number,
  Option,
  Order,
  pipe,
  Predicate,
  Record,
  Schema,
  String,
  Struct,
  Tuple
} from "effect"
