/**
 * `storm-lab lab verify` solves every lab for real. Labs that need a Storm cluster share one. The command makes that cluster and removes it
 * again, unless the user names one.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  foreignImports,
  freeMove,
  type Lab,
  LabCluster,
  labFaults,
  labFiles,
  proveLab,
  type StageReport,
} from "../../../../labs/engine/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import {
  clusterFileText,
  converge,
  defaultSpec,
  freePortBlock,
  loadCluster,
  requireProgram,
  withClusterLock,
} from "../../../../provision/index.ts";
import { exitCodes } from "../../../base/index.ts";
import type { Text } from "../../../language/index.ts";
import { removeCluster } from "../cluster/down.ts";
import { namedCluster } from "../cluster/place.ts";
import { createUpCallbacks, printUpResult } from "../cluster/up-output.ts";
import { type Desk, killTopologies, labOf, muted, textsOf, told } from "./desk.ts";
import { absentPrograms, labIn, requirePrograms } from "./lab-programs.ts";

const ownName = "lab-verify";

export async function runVerify(desk: Desk): Promise<number> {
  const { input, context } = desk;
  const words = (input.args.labs ?? []) as readonly string[];
  const named = words.length === 0 ? labTable : words.map(labOf);
  const inJava = named.flatMap(({ java }) => java ?? []);
  const faults = [...(await writtenFaults(desk, named)), ...(await writtenFaults(desk, inJava))];
  for (const fault of faults) told(desk, `✗ ${fault}\n`, { type: "lab-fault", fault });
  if (faults.length > 0 || input.options.static === true)
    return faults.length === 0 ? exitCodes.done : exitCodes.labNotMet;
  const labs = await provable(desk, named, words.length > 0);
  const stages: StageReport[] = [];
  const cluster = namedCluster(input);
  const name = cluster ?? ownName;
  const isOwn = cluster === null && labs.some(({ needs }) => needs !== null);
  try {
    if (isOwn) await bringUp(desk, name);
    for (const lab of labs) {
      const ok = await prove(desk, lab, name, (stage) => {
        stages.push(stage);
        told(desk, `${stage.ok ? "✓" : "✗"} ${titleOf(lab)} ${stage.step} ${stage.stage}: ${stage.seen}\n`, {
          type: "lab-stage",
          ...stage,
          in: lab.in,
        });
      });
      if (!ok && context.interrupted.aborted) break;
    }
  } finally {
    if (isOwn) await removeCluster(quiet(desk), desk.place, name);
  }
  const failed = stages.filter(({ ok }) => !ok);
  if (failed.length > 0) return exitCodes.labNotMet;
  told(desk, `${desk.say("verified", { count: stages.length })}\n`, { type: "lab-verified", stages: stages.length });
  return exitCodes.done;
}

/** Returns the labs in each wanted language. A lab that needs the user's own machines or a download must be named. */
async function provable(desk: Desk, labs: readonly Lab[], areNamed: boolean): Promise<readonly Lab[]> {
  const language = desk.input.options.in;
  const offered = language === "java" && !areNamed ? labs.filter(({ java }) => java !== undefined) : labs;
  const wanted = offered.flatMap((lab) => {
    if (language !== undefined) return [labIn(lab, String(language))];
    return lab.java === undefined ? [lab] : [lab, lab.java];
  });
  const proven: Lab[] = [];
  for (const lab of wanted) {
    if (language === "java" || (areNamed && lab.in === undefined)) await requirePrograms(desk.runtime, lab);
    const fetched = lab.fetches === undefined ? [] : [lab.fetches];
    const unasked = areNamed || language === "java" ? [] : [...(lab.machines ?? []), ...fetched];
    const needs = [...(await absentPrograms(desk.runtime, lab)), ...unasked];
    if (needs.length === 0) {
      proven.push(lab);
      continue;
    }
    const text = desk.say("unproven", { lab: titleOf(lab), needs: needs.join(", ") });
    told(desk, `· ${text}\n`, { type: "lab-unproven", lab: lab.id, in: lab.in, needs });
  }
  return proven;
}

function titleOf(lab: Lab): string {
  return lab.in === "java" ? `${lab.id} (Java)` : lab.id;
}

async function writtenFaults(desk: Desk, labs: readonly Lab[]): Promise<string[]> {
  const texts = new Map(await Promise.all(labs.map(async (lab) => [lab.id, await textsOf(desk, lab)] as const)));
  const foreign = await Promise.all(
    labs.map(async (lab) => {
      const files = await Promise.all(
        (["starter", "solution"] as const).map((which) => labFiles(desk.runtime, desk.root, lab, which)),
      );
      return files.flatMap(foreignImports).map((found) => `${lab.id}: ${found}`);
    }),
  );
  return [...labFaults(labs, texts), ...foreign.flat()];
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

async function prove(desk: Desk, lab: Lab, name: string, onStage: (stage: StageReport) => void): Promise<boolean> {
  const { place, runtime, context, root } = desk;
  const { interrupted } = context;
  const folder = await mkdtemp(join(tmpdir(), "storm-lab-verify-"));
  const env = {
    STORM_LAB_HOME: place.home,
    STORM_LAB_OUTPUT: "text",
    NO_COLOR: "1",
    ...(lab.needs === null ? {} : { STORM_LAB_CLUSTER: name }),
    ...(lab.machines === undefined ? {} : { STORM_LAB_EXECUTABLE: await requireProgram(place) }),
  };
  const onHands = (what: Text) => told(desk, `→ ${what[context.globals.language]}\n`, { type: "lab-hands", what });
  const open = async () => new LabCluster(place, await loadCluster(place, name), interrupted);
  try {
    const move = await freeMove(runtime, lab.ports ?? []);
    const ok = await proveLab({ runtime, lab, root, folder, env, move, open, interrupted, onStage, onHands });
    if (lab.needs !== null) await killTopologies(lab, await open());
    return ok;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Returns a context that does not print the cluster's own steps, so that programs can read the output. */
function quiet(desk: Desk): Desk["context"] {
  return desk.context.globals.output === "text" ? desk.context : muted(desk);
}
