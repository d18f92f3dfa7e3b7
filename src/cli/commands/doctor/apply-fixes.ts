/** Applies the safe fixes, after it has shown them and asked. */

import { dirname } from "node:path";
import * as provision from "../../../../provision/index.ts";
import { exitCodes, StormLabError } from "../../../base/index.ts";
import type { Finding, SafeFix } from "../../../doctor/index.ts";
import type { CommandContext } from "../../command.ts";
import { confirm } from "../cluster/confirm.ts";
import { tellPerson } from "../texts.ts";
import type { DoctorSay } from "./doctor-texts.ts";

/** Returns the findings that were fixed. */
export async function applyFixes(
  context: CommandContext,
  place: provision.Place,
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
    await apply(place, fix);
    tellPerson(context, `${describe(fix)}: ${say("done")}\n`);
  }
  return new Set(findings.filter(({ safe }) => safe !== null));
}

async function apply(place: provision.Place, one: SafeFix): Promise<void> {
  const { fs } = place.runtime;
  if (one.kind === "remove-pid-file") await provision.removeStalePidFile(place.runtime, one.path);
  else if (one.kind === "write-file") await writeNew(place, one.path, Buffer.from(one.text));
  else if (one.kind === "copy-file") await writeNew(place, one.path, await fs.readFile(one.from));
  else await wake(place, one);
}

/** Creates a new file, and never overwrites one that somebody has written meanwhile. */
async function writeNew({ runtime: { fs } }: provision.Place, path: string, bytes: Uint8Array): Promise<void> {
  await fs.makeDirectory(dirname(path));
  const file = await fs.open(path, "create-new");
  try {
    await file.write(bytes, 0);
  } finally {
    await file.close();
  }
}

async function wake(
  place: provision.Place,
  { kind, cluster, process: id }: Extract<SafeFix, { kind: "start" | "resume" }>,
): Promise<void> {
  const layout = await provision.loadCluster(place, cluster);
  await provision.withClusterLock(place, cluster, async () => {
    const site = provision.siteOf(place, layout);
    const rows = (await site.list()).filter((row) => row.id === id);
    if (kind === "start") await site.start(rows);
    else await site.signal(rows, "SIGCONT");
  });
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
