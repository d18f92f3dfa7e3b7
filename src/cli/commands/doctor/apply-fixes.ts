/** Applies the safe fixes, after it has shown them and asked. */

import type { Place } from "../../../../provision/index.ts";
import { exitCodes, StormLabError } from "../../../base/index.ts";
import { applyFix, type Finding, type SafeFix } from "../../../doctor/index.ts";
import type { CommandContext } from "../../command.ts";
import { confirm } from "../cluster/confirm.ts";
import { tellPerson } from "../texts.ts";
import type { DoctorSay } from "./doctor-texts.ts";

/** Returns the findings that were fixed. */
export async function applyFixes(
  context: CommandContext,
  place: Place,
  findings: readonly Finding[],
  yes: boolean,
  say: DoctorSay,
): Promise<ReadonlySet<Finding>> {
  const fixes = findings.flatMap(({ safe }) => safe ?? []);
  const describe = (fix: SafeFix) => say(fix.kind, { ...fix });
  tellPerson(context, `\n${say(fixes.length === 0 ? "nothingSafe" : "plan")}\n`);
  for (const fix of fixes) tellPerson(context, `  ${describe(fix)}\n`);
  if (fixes.length === 0) return new Set();
  if (!yes && !context.stdout.interactive) throw needsYes();
  if (!yes && !(await confirm(context, say("ask")))) return new Set();
  for (const fix of fixes) {
    await applyFix(place, fix);
    tellPerson(context, `${describe(fix)}: ${say("done")}\n`);
  }
  return new Set(findings.filter(({ safe }) => safe !== null));
}

function needsYes(): StormLabError {
  return new StormLabError({
    code: "SL-CONFIRM",
    what: "doctor --fix needs a terminal for its questions",
    why: "storm-lab changes things only when you agree",
    hint: "add --yes to the same command",
    exitCode: exitCodes.usage,
  });
}
