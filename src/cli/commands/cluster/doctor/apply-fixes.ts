/** Lists the safe fixes, asks for confirmation, and applies them. */

import { applyFix, verifyRestore } from "../../../../../provision/doctor/index.ts";
import type { ProvisionContext } from "../../../../../provision/index.ts";
import type { StormLabError } from "../../../../platform/base/index.ts";
import type { Problem, SafeFix } from "../../../../storm/health/index.ts";
import type { CommandContext } from "../../../command.ts";
import { confirmError } from "../../shared/errors.ts";
import { printText } from "../../shared/texts.ts";
import { confirm } from "../confirm.ts";
import type { DoctorTranslator } from "./doctor-texts.ts";
import { showFindings } from "./show-findings.ts";

/** Returns the findings that were fixed. */
export async function applyFixes(
  context: CommandContext,
  provisionContext: ProvisionContext,
  findings: readonly Problem[],
  yes: boolean,
  t: DoctorTranslator,
): Promise<ReadonlySet<Problem>> {
  const fixes = findings.flatMap(({ safe }) => safe ?? []);
  printText(context, `\n${t(fixes.length === 0 ? "nothingSafe" : "plan")}\n`);
  for (const fix of fixes) printText(context, `  ${describeFix(fix, t)}\n`);
  if (fixes.length === 0) return new Set();
  if (!yes && !context.stdout.interactive) throw needsYesError();
  if (!yes && !(await confirm(context, t("ask")))) return new Set();
  for (const fix of fixes) {
    await applyFix(provisionContext, fix);
    if (fix.kind !== "restore-code") printText(context, `${describeFix(fix, t)}: ${t("done")}\n`);
    if (fix.kind === "forget-topology") printText(context, `  ${t("submitAgain", { topology: fix.topology })}\n`);
  }
  const fixed = new Set(findings.filter(({ safe }) => safe !== undefined));
  // Restores are verified last, because nimbus may need the other fixes before it can become the leader.
  for (const finding of findings) {
    if (finding.safe?.kind !== "restore-code") continue;
    const left = await verifyRestore(provisionContext, finding.safe);
    printText(context, `${describeFix(finding.safe, t)}: ${t(left === null ? "done" : "incomplete")}\n`);
    if (left === null) continue;
    fixed.delete(finding);
    if (context.globals.output === "text") showFindings(context, [left], t);
  }
  return fixed;
}

function describeFix(fix: SafeFix, t: DoctorTranslator): string {
  switch (fix.kind) {
    case "remove-pid-file":
    case "write-file":
      return t(fix.kind, { path: fix.path });
    case "copy-file":
      return t(fix.kind, { from: fix.from, path: fix.path });
    case "start":
    case "resume":
      return t(fix.kind, { process: fix.process, cluster: fix.cluster });
    case "start-all":
      return t(fix.kind, { cluster: fix.cluster });
    case "restore-code":
      return t(fix.kind, { topology: fix.topology, node: fix.node });
    case "forget-topology":
      return t(fix.kind, { topology: fix.topology });
  }
}

function needsYesError(): StormLabError {
  return confirmError({
    what: { en: "`doctor --fix` needs a terminal to ask for confirmation", zh: "`doctor --fix` 需要在终端中确认" },
    why: { en: "fixes are not applied without confirmation", zh: "未经确认不会执行修复" },
    hint: { en: "run the command again with --yes", zh: "加上 --yes 重新运行此命令" },
  });
}
