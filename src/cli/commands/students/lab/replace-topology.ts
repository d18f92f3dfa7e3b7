/** Runs a step's `submit --replace` for the key `u` of watch mode. */
import {
  parsePhaseLine,
  quoteTypedArg,
  reportPhasesVariable,
  sanitizeOutputLine,
  verbatim,
} from "../../../../platform/base/index.ts";
import { Scope } from "../../../../runtime/index.ts";
import { buildReplaceArgs, type LabSession } from "../../../../teaching/lab-engine/index.ts";
import { phases } from "../../../phases.ts";
import { dashboardEnvironment } from "../../../shell.ts";
import { getSshPasswordEnv } from "../../cluster/open-hosts.ts";
import { type LabContext, loadLabLayout } from "./lab-context.ts";

/** Prints the command and its output. It runs in another process, because it loads the student's code. */
export async function replaceTopology(
  labContext: LabContext,
  { lab, progress, submission }: LabSession,
): Promise<void> {
  if (submission === null || progress === null) return;
  const { context, runtime } = labContext;
  const { stdout, status, globals, interrupted } = context;
  const args = buildReplaceArgs(submission, runtime.clock.nowMs());
  const env = {
    // As in the dashboard, the output must not suggest further commands.
    ...dashboardEnvironment,
    ...getSshPasswordEnv(),
    [reportPhasesVariable]: "1",
    STORM_LAB_LANG: globals.language,
    STORM_LAB_ASCII: `${globals.ascii}`,
    STORM_LAB_CLUSTER: (await loadLabLayout(labContext, lab)).spec.name,
  };
  stdout.write(`${stdout.style("cyan", `$ storm-lab ${args.map(quoteTypedArg).join(" ")}`)}\n`);
  await using scope = new Scope(runtime);
  status.begin(phases.loading);
  scope.defer(() => status.end());
  const child = await runtime.processes.spawn({
    program: "storm-lab",
    args,
    cwd: progress.folder,
    env,
    output: "pipe",
  });
  interrupted.addEventListener("abort", () => child.signal("SIGINT"), { signal: scope.signal });
  child.onOutput((_stream, line) => {
    const phase = parsePhaseLine(line);
    if (phase === null) stdout.write(`${sanitizeOutputLine(line)}\n`);
    else status.setPhase(verbatim(phase));
  });
  await child.exited;
}
