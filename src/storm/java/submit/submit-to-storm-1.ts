/** Submits a jar to a cluster that runs Storm 1, with that version's own StormSubmitter. */
import { launchJvm, openStorm1Program, ProgramOutput } from "../../../java/index.ts";
import { Scope } from "../../../runtime/index.ts";
import { buildJarProcess } from "../../../software/index.ts";
import type { NimbusClient } from "../../client/index.ts";
import { openNimbusProxy } from "./nimbus-proxy.ts";
import { writeLoggingOption } from "./run-program.ts";
import { startSubmission } from "./submission.ts";
import { SubmissionGate } from "./submission-gate.ts";
import type { SubmitJarContext, SubmitJarOptions, SubmitJarResult } from "./submit-jar.ts";

/** Works like `submitJar`, but the jar goes to the cluster unchanged. Also throws SL-STORM-VERSION. */
export async function submitToStorm1(context: SubmitJarContext, options: SubmitJarOptions): Promise<SubmitJarResult> {
  const { runtime, client, labHome, confFile, signal, onEvent } = context;
  const { jar, jars = [], argv, jvmOptions = [] } = options;
  await requireOptions(client, options);
  const program = await openStorm1Program(context, { ...options, confFile, stormVersion: await client.getVersion() });
  await runtime.fs.makeDirectory(labHome);
  const logging = await writeLoggingOption(runtime, labHome);
  const submission = await startSubmission(context);
  await using proxy = await openNimbusProxy(context, new SubmissionGate(context, options, null), options);
  const { args } = buildJarProcess({
    ...{ ...program, jar, jars },
    library: "lib",
    args: argv.slice(1),
    config: proxy.config,
    overrides: [...proxy.overrides, submission.override],
    flags: [logging, ...jvmOptions],
  });
  await using scope = new Scope(runtime);
  const output = new ProgramOutput();
  onEvent({ type: "mainStarted" });
  const { child } = await launchJvm(runtime, scope, {
    role: "client",
    // Log4j 2.8.0, which Storm 1.0.6 has, fails to start if these are set.
    omitted: /^-Dsun\.std(out|err)\.encoding=/,
    program: program.java,
    args,
    output: options.inheritStdout === true ? "terminal" : "pipe",
    handlers: {},
    onOutput: (stream, line) => {
      onEvent({ type: "output", stream, line });
      output.add(line);
    },
  });
  signal.addEventListener("abort", () => child.signal("SIGTERM"), { signal: scope.signal });
  const { code } = await child.exited;
  onEvent({ type: "mainEnded" });
  if (signal.aborted) return { status: "interrupted" };
  if (code !== 0) throw await program.explain(output.summarize(code));
  const topologies = await submission.report({ jar, wait: options.wait });
  return { status: "finished", mainClass: program.mainClass, topologies };
}

async function requireOptions(client: NimbusClient, options: SubmitJarOptions): Promise<void> {
  const { jars = [], artifacts = [] } = options;
  const needs = [
    ["--main-in-worker", "javaTools", options.runsMainInWorker === true],
    ["--replace", "jarOptions", options.replace !== undefined],
    ["--jars", "jarOptions", jars.length > 0],
    ["--artifacts", "jarOptions", artifacts.length > 0],
  ] as const;
  for (const [flag, feature, isUsed] of needs)
    if (isUsed) await client.require({ feature, purpose: { en: `use ${flag}`, zh: `使用 ${flag}` } });
}
