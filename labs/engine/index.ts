/** Runs labs for students: describes them, keeps each student's progress, and checks the live cluster. */

export { pause } from "../../src/base/index.ts";
export { translateScheduling } from "../../src/language/index.ts";
export { findJavaLab, findLab, type LabLanguage } from "./catalog.ts";
export { describeError } from "./error-text.ts";
export { type JavaParts, javaEdit, mavenBuild, withJava } from "./java-lab.ts";
export type {
  Act,
  Asked,
  Check,
  ClusterLab,
  EditAct,
  Evidence,
  FolderAsked,
  FolderLab,
  Lab,
  LabStep,
  Mistake,
  Mistakes,
} from "./lab.ts";
export { LabCluster, spoutError } from "./lab-cluster.ts";
export {
  type LabTexts,
  labFiles,
  lastChangeMs,
  layFiles,
  readLabTexts,
} from "./lab-files.ts";
export { movePorts } from "./lab-ports.ts";
export { type LabText, setText } from "./lab-text.ts";
export { LineFile } from "./line-file.ts";
export { findLabAt, type LabEvent, type LabProgress, noProgress, type Progress, progressAfter } from "./progress.ts";
export { type NewLabEvent, ProgressFile } from "./progress-file.ts";
export { labReport, reportHtml, reportMarkdown } from "./report.ts";
export { healCluster, resetLab } from "./reset.ts";
export { describeResubmit } from "./resubmit.ts";
export { hintsPerStep, LabSession } from "./session.ts";
export { requireCapacity, startLab } from "./start.ts";
export { stepWords } from "./step-words.ts";
export { lintLabs, verifyLabs } from "./verify-labs.ts";
