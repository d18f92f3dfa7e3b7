/**
 * Finds out what is wrong with this machine, with a cluster on it, or with some files.
 * It checks facts, puts findings into words, and writes reports.
 */
export { type Cause, isCondition } from "./apache/cause.ts";
export { stormKeyRules } from "./apache/storm-key-rules.ts";
export { stormPlugins } from "./apache/storm-plugins.ts";
export { stormValueRules } from "./apache/storm-value-rules.ts";
export { judgeStormYaml } from "./apache/storm-yaml.ts";
export { judgeZooCfg } from "./apache/zoo-cfg.ts";
export { applyFix } from "./apply-fix.ts";
export { Attempts } from "./attempts.ts";
export { checkCluster } from "./cluster-checks.ts";
export { type ExamineResult, examineAll, examineFiles } from "./examine.ts";
export { type ExaminedHosts, findUnusableHosts } from "./examine-hosts.ts";
export { checkFiles } from "./files/check-files.ts";
export type { FileVerdict } from "./files/judge-files.ts";
export { error, type Finding, type LocalizedFinding, localizeError, localizeFinding, type SafeFix } from "./finding.ts";
export type { Machine } from "./machine.ts";
export { checkJava, checkMachine, type MachineFacts } from "./machine-checks.ts";
export { resolveCommand } from "./multilang/component-command.ts";
export { examineComponent } from "./multilang/examine-component.ts";
export { examinePart, examineParts } from "./part-report.ts";
export { reportFiles } from "./report.ts";
export { runSystemTrials } from "./system-trials.ts";
export { doctorTexts } from "./texts/index.ts";
