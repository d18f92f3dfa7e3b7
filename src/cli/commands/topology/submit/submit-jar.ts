/** Runs `storm-lab submit APP.jar CLASS`: it reads the options, and prints what `submitJar` reports. */

import {
  createSite,
  listClusterNames,
  listInternalNodes,
  loadCluster,
  refuseOldZooKeeperForJava,
} from "../../../../../provision/index.ts";
import type { BuildOptions } from "../../../../java/build/index.ts";
import { exitCodes, suggest } from "../../../../platform/base/index.ts";
import { getLabHome } from "../../../../runtime/index.ts";
import { listLabOverrides } from "../../../../software/lab-folders.ts";
import { NimbusClient, stormSupports } from "../../../../storm/client/index.ts";
import { openSavepointContext } from "../../../../storm/drain/index.ts";
import { type SubmitJarOptions, submitJar, submitToStorm1 } from "../../../../storm/java/index.ts";
import { listBoardOverrides } from "../../../../storm/results/board/find-board-file.ts";
import type { SubmittedTopology } from "../../../../storm/submit/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { CommandInput } from "../../../define-command.ts";
import { createConsent } from "../../cluster/confirm.ts";
import { createProvisionContext } from "../../cluster/provision-context.ts";
import { createRetryReporter } from "../../shared/nimbus-call.ts";
import { offerJdkIfMissing } from "../../shared/node-jdk-offer.ts";
import { type ClientContext, openClient } from "../../shared/storm-conf.ts";
import { getCommandTranslator, warn } from "../../shared/texts.ts";
import { askForProgram, prepareJavaProgram } from "../java-build.ts";
import { withJavaOutput } from "../java-traces.ts";
import { readProgramSettings } from "../program-options.ts";
import { submitCommand } from "../submit.ts";
import { warnOfIdleSpoutTasks } from "./idle-spout-tasks.ts";
import { prepareDebugger } from "./submit-debugger.ts";
import { printNextCommands } from "./submit-output.ts";
import { provideForJava, requireMysql } from "./submit-services.ts";
import { waitAsStandby } from "./submit-standby.ts";

/** The Maven options of Storm's own `storm jar` command. */
const mavensOptions = ["--mavenLocalRepositoryDirectory", "--proxyUrl", "--proxyUsername", "--proxyPassword"];

const compilingSources = {
  feature: "javaTools",
  purpose: { en: "compile Java sources for it", zh: "为它编译 Java 源码" },
  hint: suggest(
    {
      en: "build a jar for this version of Storm with `{0}` and submit the jar. See `{1}` for alternatives",
      zh: "请用 `{0}` 为此版本的 Storm 构建 jar 后提交。其他方法见 `{1}`",
    },
    "mvn package",
    "storm-lab docs hand-built",
  ),
} as const;

export async function runSubmitJar(
  given: CommandContext,
  input: CommandInput<typeof submitCommand>,
  path: string,
): Promise<number> {
  const { options, rest } = input;
  const { context, jvm } = await waitAsStandby(given, path, rest);
  await using standby = jvm;
  if (context.interrupted.aborted) return exitCodes.interrupted;
  const { overrides, libraries, runsMainInWorker } = readProgramSettings(submitCommand, input, path, true);
  for (const option of mavensOptions) {
    if (rest.includes(option)) warn(context, getCommandTranslator(context)("mavensOption", { option }));
  }
  const program = await askForProgram(context, { command: "submit", path, argv: rest });
  const opened = await openClient(context, input, "submit");
  const { runtime, conf } = opened;
  const board = await listBoardOverrides(runtime.fs, path);
  const signal = context.interrupted;
  await using client = new NimbusClient({ runtime, conf, signal, onRetry: createRetryReporter(context) });
  const debugging = options.debugger ? await prepareDebugger(context, opened, client) : null;
  const labOverrides = await listLabOverrides(runtime.fs, getLabHome(), path);
  const topologies = await submitJavaProgram(context, opened, client, {
    ...libraries,
    path: program.path,
    argv: program.argv,
    overrides: [...board, ...overrides, ...labOverrides, ...(debugging?.overrides ?? [])],
    runsMainInWorker,
    standby,
    wait: options.wait,
    replace: options.replace ? () => true : undefined,
    startsOver: labOverrides.length > 0,
    consent: createConsent(context, options.acceptStateLoss),
    fetchJdk: options.fetchJdk,
    sqlFiles: options.sql,
    allowedHosts: options.allowHost,
  });
  if (signal.aborted) return exitCodes.interrupted;
  const [first] = topologies;
  if (first === undefined) return exitCodes.done;
  debugging?.printPorts(topologies, true);
  await warnOfIdleSpoutTasks(context, opened, client.calls, topologies);
  printNextCommands(context, first.name, stormSupports(await client.getVersion(), "typescript"));
  return exitCodes.done;
}

/** A Java program to submit. Its `path` is a jar, a source file or a folder. */
export interface JavaSubmission
  extends Omit<BuildOptions, "command">,
    Pick<
      SubmitJarOptions,
      "overrides" | "replace" | "startsOver" | "consent" | "wait" | "runsMainInWorker" | "standby"
    > {
  /** SQL files to load into the cluster's MySQL. Default: none. */
  readonly sqlFiles?: readonly string[];
  /** On a cluster with services, the program may connect to these other machines. Default: none. */
  readonly allowedHosts?: readonly string[];
  /** Installs a JDK on nodes without a suitable Java, without prompting. Default: false. */
  readonly fetchJdk?: boolean;
}

/**
 * Builds the program if necessary, runs it, and prints its events. Returns the topologies that it submitted, or none
 * after an interruption.
 */
export async function submitJavaProgram(
  context: CommandContext,
  opened: ClientContext,
  client: NimbusClient,
  submission: JavaSubmission,
): Promise<readonly SubmittedTopology[]> {
  const { runtime, cluster, file, isForwarded } = opened;
  if (!submission.path.endsWith(".jar")) await client.require(compilingSources);
  const isStorm1 = !stormSupports(await client.getVersion(), "javaTools");
  const provisionContext = createProvisionContext(context, runtime, { isReadOnly: true });
  const isOwn = (await listClusterNames(provisionContext)).includes(cluster);
  const layout = isOwn ? await loadCluster(provisionContext, cluster) : null;
  if (layout !== null) await refuseOldZooKeeperForJava(runtime, layout.spec);
  const nodesWithJdk = await offerJdkIfMissing(context, opened, client, { isAgreed: submission.fetchJdk === true });
  const program = await prepareJavaProgram(context, runtime, { ...submission, command: "submit", isStorm1 });
  const site = layout && createSite(provisionContext, layout);
  const { sqlFiles = [], allowedHosts = [] } = submission;
  requireMysql(layout, sqlFiles);
  const nodes = listInternalNodes(layout);
  const signal = context.interrupted;
  // This client outlives an interruption, after which a drained topology is activated again.
  await using lasting = new NimbusClient({ runtime, conf: opened.conf });
  await using savepoints = openSavepointContext(
    { runtime, client: lasting, signal, onProgress: () => {} },
    opened.conf,
  );
  const result = await withJavaOutput(context, { cluster, nodes }, program.argv, (onEvent) =>
    (isStorm1 ? submitToStorm1 : submitJar)(
      {
        runtime,
        client,
        signal,
        savepoints: isOwn && !isStorm1 ? savepoints : undefined,
        labHome: provisionContext.home,
        confFile: file,
        isForwarded,
        site,
        nodesWithJdk,
        openPrivateRuntime: () => context.openRuntime({ name: "submit", level: "error", keepsFilesPrivate: true }),
        onEvent,
      },
      {
        ...submission,
        ...program,
        provide:
          layout === null || site === null
            ? undefined
            : (needs) =>
                provideForJava(
                  context,
                  runtime,
                  { layout, site },
                  { needs, folder: program.workingFolder, sqlFiles, allowedHosts },
                ),
        // With JSON, standard output is only for the list of submitted topologies.
        inheritStdout: context.globals.output === "text",
      },
    ),
  );
  if (result.status === "interrupted") return [];
  if (result.topologies.length === 0)
    warn(context, getCommandTranslator(context)("nothingSubmitted", { program: result.mainClass }));
  return result.topologies;
}
