/**
 * `storm-lab lab verify` solves every lab for real. Labs that need a Storm cluster share one. The command makes that cluster and removes it
 * again, unless the user names one.
 */
import { type Lab, lintLabs, verifyLabs } from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import { clusterFileText, converge, defaultSpec, freePortBlock, withClusterLock } from "../../../../provision/index.ts";
import { exitCodes } from "../../../base/index.ts";
import { removeCluster } from "../cluster/down.ts";
import { namedCluster } from "../cluster/place.ts";
import { createUpCallbacks, printUpResult } from "../cluster/up-output.ts";
import { type Desk, labOf, muted, parseLabLanguage, told } from "./desk.ts";

export async function runVerify(desk: Desk): Promise<number> {
  const { input, context, root } = desk;
  const named = ((input.args.labs ?? []) as readonly string[]).map(labOf);
  const faults = await lintLabs(desk.runtime, root, named.length === 0 ? labTable : named);
  for (const fault of faults) told(desk, `✗ ${fault}\n`, { type: "lab-fault", fault });
  if (faults.length > 0 || input.options.static === true)
    return faults.length === 0 ? exitCodes.done : exitCodes.labNotMet;
  const language = input.options.in === undefined ? undefined : parseLabLanguage(String(input.options.in));
  const options = {
    root,
    allLabs: labTable,
    named,
    language,
    cluster: namedCluster(input),
    signal: context.interrupted,
  };
  const stages = await verifyLabs(desk.place, options, {
    createCluster: (name) => bringUp(desk, name),
    removeCluster: (name) => removeCluster(quiet(desk), desk.place, name),
    onSkipped: (lab, needs) => {
      const text = desk.say("unproven", { lab: titleOf(lab), needs: needs.join(", ") });
      told(desk, `· ${text}\n`, { type: "lab-unproven", lab: lab.id, in: lab.in, needs });
    },
    onStage: (lab, stage) => {
      const text = `${stage.ok ? "✓" : "✗"} ${titleOf(lab)} ${stage.step} ${stage.stage}: ${stage.seen}\n`;
      told(desk, text, { type: "lab-stage", ...stage, in: lab.in });
    },
    onManualAction: (what) => told(desk, `→ ${what[context.globals.language]}\n`, { type: "lab-hands", what }),
  });
  const failed = stages.filter(({ ok }) => !ok);
  if (failed.length > 0) return exitCodes.labNotMet;
  told(desk, `${desk.say("verified", { count: stages.length })}\n`, { type: "lab-verified", stages: stages.length });
  return exitCodes.done;
}

function titleOf(lab: Lab): string {
  return lab.in === "java" ? `${lab.id} (Java)` : lab.id;
}

async function bringUp(desk: Desk, name: string): Promise<void> {
  const { place } = desk;
  const text = clusterFileText({ ...defaultSpec, name, ports: await freePortBlock(place.runtime) });
  const callbacks = createUpCallbacks(quiet(desk));
  const result = await withClusterLock(place, name, () =>
    converge(place, name, { text, source: null }, { yes: true }, callbacks),
  );
  printUpResult(quiet(desk), result);
}

/** Returns a context that does not print the cluster's own steps, so that programs can read the output. */
function quiet(desk: Desk): Desk["context"] {
  return desk.context.globals.output === "text" ? desk.context : muted(desk);
}
