/** Runs labs for students: describes them, keeps each student's progress, and checks the live cluster. */

export { formatCopyCommand, pluralize, pythonProgram, quoteTypedArg, textPrograms } from "../../platform/base/index.ts";
export type { Text } from "../../platform/i18n/index.ts";
export { describeScheduling } from "../../platform/i18n/storm-texts.ts";
export {
  pause,
  readTextIfExists,
  replaceFile,
  systemFeatures,
  waitFor,
} from "../../runtime/index.ts";
export { runLinesMax } from "../../software/lab-folders.ts";
export type { UiTopology } from "../../storm/client/index.ts";
export { buildKillArgs, type LabNeeds, type SlotShortage } from "./capacity.ts";
export { findJavaLab, findLab, findLabLanguage, listLabLanguages } from "./catalog.ts";
export { CheckPace } from "./check-pace.ts";
export type { Checkpoint, SaveCheckpoint } from "./checkpoint.ts";
export { findCompileError, useResidentCompiler } from "./compile-error.ts";
export { type Driver, startDriver } from "./driver.ts";
export { describeError } from "./error-text.ts";
export { definitionError, labUnfinishedError } from "./errors.ts";
export {
  type ExpectedFailure,
  type ExpectedReason,
  listReasons,
  matchesFailure,
  type Observation,
  type Reason,
} from "./expected-failure.ts";
export { runAndExplain } from "./explain-evidence.ts";
export { createGeneratedCheck, deriveSeed, type GeneratedCase, writeGeneratedInput } from "./generated-check.ts";
export { createInputRandom } from "./input-random.ts";
export { addJavaLines, type JavaParts, javaEdit, withJava } from "./java-lab.ts";
export type {
  Action,
  Check,
  CheckContext,
  ClusterLab,
  EditAction,
  FolderCheckContext,
  FolderLab,
  InputRandom,
  Lab,
  LabDefinition,
  LabLanguage,
  LabStep,
  Mistake,
  Mistakes,
  RecordedRun,
  StepResult,
  StepTest,
  Submission,
} from "./lab.ts";
export { labLanguageNames, listVariants, placeLab, workerFaults } from "./lab.ts";
export { isBuiltIn, LabCatalog } from "./lab-catalog.ts";
export { fetchSpoutError, formatProcess, LabCluster } from "./lab-cluster.ts";
export { toLabEnvironment } from "./lab-environment.ts";
export {
  findLastChangeMs,
  findLastEditMs,
  hashLabContent,
  installFiles,
  installTypes,
  type LabTexts,
  listStudentFiles,
  readInstalledFiles,
  readLabFiles,
  readLabTexts,
} from "./lab-files.ts";
export { idPattern, loadLabFolder, readMainText, useLabModule } from "./lab-folder.ts";
export {
  buildLabPage,
  type LabPage,
  needsSubmit,
  type PageBlock,
  type PageResult,
  pageColumns,
  type ResultField,
} from "./lab-page.ts";
export { listStudentPaths } from "./lab-paths.ts";
export { movePorts } from "./lab-ports.ts";
export {
  defaultEnvironment,
  describeChoice,
  findNamedFiles,
  type LabEnvironment,
  type LabText,
  parseLabText,
  type ShellFamily,
  selectLabText,
  setText,
  type TextLine,
} from "./lab-text.ts";
export { LineFile } from "./line-file.ts";
export { createLocalCheck } from "./local-run.ts";
export { parsePrintedCounts } from "./printed-counts.ts";
export { isLabSupported } from "./programs.ts";
export {
  applyEvent,
  createRestoredEvent,
  findLabAround,
  findLabAt,
  type LabEvent,
  type LabProgress,
  noProgress,
  type Progress,
  type StepProgress,
} from "./progress.ts";
export { type NewLabEvent, ProgressFile } from "./progress-file.ts";
export { answerFile, createAnswerAction, createQuestionStep, type Question } from "./question.ts";
export { requireCapacity } from "./require-capacity.ts";
export { healCluster, resetLab } from "./reset.ts";
export { describeResubmit } from "./resubmit.ts";
export { SaveWatcher } from "./save-watcher.ts";
export { createSearchCheck, withEvents } from "./search-check.ts";
export { LabSession } from "./session.ts";
export { getWorkFolderName, isInProgress, startLab } from "./start.ts";
export { stepMessages } from "./step-messages.ts";
export { getRecordPath, isReportPath, reportPaths, type StepRecord } from "./step-record.ts";
export { hasSolution, requireTeacherCopy } from "./student-copy.ts";
export { findProgramError, runStudentProgram, type StudentProgram, startStudentProgram } from "./student-program.ts";
export {
  connectToUi,
  connectToZooKeeper,
  queryZooKeeper,
  readZooKeeperConfig,
  type ZooKeeperReader,
} from "./student-servers.ts";
export { buildReplaceArgs } from "./submissions.ts";
export { newVersionSuffix, updateLabFolder } from "./update-folder.ts";
export { describeNotRunning, refuse, reportBehind, type StepVerdict } from "./verdict.ts";
export { type StageReport, verifyLab } from "./verify.ts";
export { lintLabs, verifyLabs } from "./verify-labs.ts";
export { ZooKeeperTrial } from "./zookeeper-trial.ts";
