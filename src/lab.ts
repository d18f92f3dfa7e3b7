/**
 * The published package `storm-lab/lab`. A lab's `lab.ts` imports it, in `labs/` and in any other folder.
 * docs/labs.md explains how.
 *
 * @packageDocumentation
 */

export {
  type Action,
  addJavaLines,
  type Check,
  type CheckContext,
  type ClusterLab,
  createLocalCheck,
  describeError,
  describeResubmit,
  describeScheduling,
  type EditAction,
  type Evidence,
  type FolderCheckContext,
  type FolderLab,
  findLastChangeMs,
  formatCopyCommand,
  formatProcess,
  getSpoutError,
  type JavaParts,
  javaEdit,
  type Lab,
  type LabCluster,
  type LabDefinition,
  type LabStep,
  labUnfinishedError,
  type Mistake,
  type Mistakes,
  parsePrintedCounts,
  pause,
  pluralize,
  pythonProgram,
  quoteTypedArg,
  type RecordedRun,
  type SystemFeatures,
  systemFeatures,
  type Text,
  textPrograms,
  withJava,
} from "./teaching/lab-engine/index.ts";
