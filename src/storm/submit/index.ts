/**
 * Submits a topology file to a cluster of either engine. `apache.ts` is a second entry point, for code specific to
 * Apache Storm. Jars are submitted by `src/storm/java`.
 */
export { waitForAssignment } from "./assignment.ts";
export type {
  DryRun,
  NameEvent,
  StateEvent,
  StateNotice,
  SubmitContext,
  SubmitEvent,
  SubmittedTopology,
  TupleFlow,
} from "./context.ts";
export { requireFreeName } from "./free-name.ts";
export { overwrittenRowsError } from "./overwritten-rows.ts";
export { type Provision, prepareCluster } from "./provision.ts";
export {
  canReplace,
  killMatching,
  listWithMatches,
  type ReplaceFilter,
  removeMatching,
} from "./replace.ts";
export { abandonRestore, Restore } from "./savepoint/restore.ts";
export { type TakenSavepoint, takeSavepoint } from "./savepoint/take-savepoint.ts";
export { requireOwnGroups } from "./shared-group.ts";
export { checkRebalance } from "./states/check-rebalance.ts";
export { resolveComponents } from "./states/components.ts";
export { describeResizedWindows } from "./states/errors.ts";
export { createFreshConf } from "./states/fresh-conf.ts";
export { probeState, requireSourceFiles } from "./states/probe-hosts.ts";
export { submitFile } from "./submit-file.ts";
export type { SubmittedFromFile } from "./submit-topology.ts";
export { waitForTuples } from "./tuple-flow.ts";
export { type Replacement, validateReplacement } from "./validate-replacement.ts";
