/**
 * A second entry point: which states a topology has, and whether each fits the position of
 * its sources (docs/design/state.md).
 */
export { compareIdentities, parseIdentity, type StateIdentity, type StateVerdict } from "./compare.ts";
export { inheritStateConf } from "./inherit.ts";
export { stateMismatchError } from "./mismatch-error.ts";
export { formatDatabase, homeVariable, resolveHome, toSqliteFileKey } from "./state-address.ts";
export {
  getStreamName,
  listIdentityFolders,
  listSources,
  listSpoutsWithoutPosition,
  listStates,
  type Source,
  type StateSpec,
} from "./state-spec.ts";
