/** Re-exports the parts of the `yaml` package that storm-lab uses. */
export {
  Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node,
  type ParsedNode,
  Parser,
  parse,
  parseDocument,
  type Scalar,
  type Tags,
  visit,
  type YAMLMap,
} from "yaml";
