/** Re-exports the parts of the `yaml` package that storm-lab uses. */
export {
  Document,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type ParsedNode,
  parse,
  parseDocument,
  type Scalar,
  type Tags,
  visit,
} from "yaml";
