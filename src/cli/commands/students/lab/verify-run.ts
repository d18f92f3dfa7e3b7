/**
 * `storm-lab lab verify` runs the starter and the solution of each lab. Labs that need a Storm cluster share a
 * temporary one, unless the user names a cluster.
 */

import { converge, defaultSpec, formatClusterFile, withClusterLock } from "../../../../../provision/index.ts";
import { exitCodes } from "../../../../platform/base/index.ts";
import { type Lab, type LabLanguage, lintLabs, verifyLabs } from "../../../../teaching/lab-engine/index.ts";
import { removeCluster } from "../../cluster/down.ts";
import { createUpCallbacks, printUpResult } from "../../cluster/up-output.ts";
import { warn } from "../../shared/texts.ts";
import { createMutedContext, type LabContext, printLabResult } from "./lab-context.ts";

export async function runVerify(
  labContext: LabContext,
  input: {
    readonly args: { readonly labs: readonly string[] };
    readonly options: { readonly in: LabLanguage | undefined; readonly static: boolean };
  },
): Promise<number> {
  const { context, catalog } = labContext;
  const named = await Promise.all(input.args.labs.map((arg) => catalog.resolve(arg)));
  const faults = await lintLabs(labContext.runtime, named.length === 0 ? catalog.builtIn : named);
  for (const fault of faults) printLabResult(labContext, `✗ ${fault}\n`, { type: "lab-fault", fault });
  if (faults.length > 0 || input.options.static) return faults.length === 0 ? exitCodes.done : exitCodes.labNotMet;
  const options = {
    allLabs: catalog.builtIn,
    named,
    language: input.options.in,
    cluster: labContext.namedCluster,
    signal: context.interrupted,
  };
  const stages = await verifyLabs(labContext.provisionContext, options, {
    createCluster: (name) => startCluster(labContext, name),
    removeCluster: (name) => removeCluster(createQuietContext(labContext), labContext.provisionContext, name),
    onSkipped: (lab, needs) => {
      const text = labContext.t("unverified", { lab: formatTitle(lab), needs: needs.join(", ") });
      printLabResult(labContext, `· ${text}\n`, { type: "lab-skipped", lab: lab.id, in: lab.in, needs });
    },
    onStage: (lab, stage) => {
      const reasons = stage.reasons?.length ? ` [${stage.reasons.join(", ")}]` : "";
      const text = `${stage.ok ? "✓" : "✗"} ${formatTitle(lab)} ${stage.step} ${stage.stage}: ${stage.seen}${reasons}\n`;
      printLabResult(labContext, text, { type: "lab-stage", ...stage, in: lab.in });
      if (!stage.isUndecided) return;
      warn(context, labContext.t(stage.stage === "solution" ? "undecidedSolution" : "undecidedAnswer"));
    },
    onManualAction: (what) =>
      printLabResult(labContext, `→ ${what[context.globals.language]}\n`, { type: "lab-manual-step", what }),
  });
  for (const text of new Set(stages.flatMap(({ warning }) => warning?.[context.globals.language] ?? [])))
    warn(context, text);
  const failed = stages.filter(({ ok }) => !ok);
  if (failed.length > 0) return exitCodes.labNotMet;
  printLabResult(labContext, `${labContext.t("verified", { count: stages.length })}\n`, {
    type: "lab-verified",
    stages: stages.length,
  });
  return exitCodes.done;
}

function formatTitle(lab: Lab): string {
  return lab.in === "java" ? `${lab.id} (Java)` : lab.id;
}

async function startCluster(labContext: LabContext, name: string): Promise<void> {
  const { provisionContext } = labContext;
  const text = formatClusterFile({ ...defaultSpec, name, ports: "free" });
  const callbacks = createUpCallbacks(createQuietContext(labContext));
  const result = await withClusterLock(provisionContext, name, () =>
    converge(provisionContext, name, { text, source: null }, { yes: true, acceptStateLoss: true }, callbacks),
  );
  printUpResult(createQuietContext(labContext), result);
}

/** Returns a context that does not print the cluster's own steps, so that programs can read the output. */
function createQuietContext(labContext: LabContext): LabContext["context"] {
  return labContext.context.globals.output === "text" ? labContext.context : createMutedContext(labContext);
}
