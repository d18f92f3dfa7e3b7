/**
 * Does the one-time work for Java programs in advance, one step after another. Otherwise the first commands do it
 * beside their own JVMs, which takes more time and more memory.
 */
import { describeCompilerArchive } from "../../src/java/build/index.ts";
import { installStorm, resolveStorm } from "../../src/java/toolchain.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { releaseMemory } from "../../src/runtime/index.ts";
import {
  apacheStormVersion,
  type ClassArchiveOptions,
  createClassArchive,
  isClassArchiveDue,
  readLocalJavaFacts,
  requireJava,
} from "../../src/software/index.ts";
import { discardBlobs, NimbusClient } from "../../src/storm/client/index.ts";
import { type JavaEvent, prepareSharedArchive, uploadStorm } from "../../src/storm/java/index.ts";
import { getWorkerStormVersion } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { type ClusterPart, listClusterParts } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { StepReporter } from "../hosts/apply-on-hosts.ts";
import { callNode } from "../hosts/call-node.ts";
import { openPartHost, runsWorkers } from "../hosts/cluster-parts.ts";
import { onHost, type PlanStep } from "../plan/actions.ts";
import { type ArchiveSharing, archiveBlobKey, installForWorkers } from "../processes/prepare-node-java.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { prepareClient } from "./stored-state.ts";

export interface PrepareJavaOptions {
  readonly onStep: (step: PlanStep) => void;
  /** Reports the download and the upload of Apache Storm. */
  readonly onEvent: (event: JavaEvent) => void;
  readonly signal: AbortSignal;
}

const texts = {
  compiler: { en: "prepare Java's compiler for quick starts", zh: "预处理 Java 编译器，让它启动更快" },
  commands: { en: "prepare local and submit for quick starts", zh: "预处理 local 和 submit，让它们启动更快" },
  workers: { en: "prepare Java workers for quick starts", zh: "预处理 Java worker，让它们启动更快" },
} as const;

/** Prepares javac, `local` and `submit`. Finished steps are skipped. Rejects with the errors of Java and downloads. */
export async function prepareJavaCommands(context: ProvisionContext, options: PrepareJavaOptions): Promise<void> {
  const { runtime, home: labHome } = context;
  const java = await requireJava(runtime, await readLocalJavaFacts(runtime, []));
  const here = { runtime, labHome, onEvent: options.onEvent };
  const { home: stormHome } = await installStorm(here, resolveStorm(labHome, apacheStormVersion));
  await createArchive(context, options, texts.compiler, describeCompilerArchive(labHome, java.home));
  const shared = await prepareSharedArchive({ ...here, java: `${java.home}/bin/java`, stormHome });
  await createArchive(context, options, texts.commands, shared);
}

/**
 * Prepares the nodes of a running cluster, unless it has Apache Storm already. Rejects with the errors of downloads,
 * nimbus and hosts.
 */
export async function prepareJavaWorkers(
  context: ProvisionContext,
  layout: ClusterLayout,
  options: PrepareJavaOptions,
): Promise<void> {
  if (layout.spec.engine !== "storm-lab") return;
  const { runtime, home: labHome } = context;
  const { onEvent, signal } = options;
  const version = getWorkerStormVersion(layout.spec);
  const { home } = await installStorm({ runtime, labHome, onEvent }, resolveStorm(labHome, version));
  await using client = new NimbusClient({ runtime, conf: await prepareClient(context, layout, () => {}), signal });
  if (getTraits(layout.spec).sharesMachine)
    return await createArchive(context, options, texts.workers, await installForWorkers(context, layout, client));
  if (!(await uploadStorm({ runtime, labHome, onEvent }, client, home, version))) return;
  const parts = listClusterParts(layout).filter(runsWorkers);
  const steps = new StepReporter(parts.length, options.onStep);
  const prepare = async (part: ClusterPart, sharing: ArchiveSharing) => {
    const text = onHost(part, texts.workers);
    steps.begin(text);
    await callNode(await openPartHost(context, part), { operation: "java", layout: part.layout, sharing }, { signal });
    steps.reportDone(text);
  };
  const [first, ...others] = parts;
  try {
    if (first !== undefined) await prepare(first, others.length > 0 ? "publish" : "none");
    for (const outcome of await Promise.allSettled(others.map((part) => prepare(part, "fetch"))))
      if (outcome.status === "rejected") throw outcome.reason;
  } finally {
    await discardBlobs(client, [archiveBlobKey]);
  }
}

async function createArchive(
  { runtime }: ProvisionContext,
  { onStep, signal }: PrepareJavaOptions,
  text: Text,
  archive: ClassArchiveOptions | null,
): Promise<void> {
  signal.throwIfAborted();
  if (archive === null || !(await isClassArchiveDue(runtime, archive))) return;
  // The dump needs the memory that the earlier steps have left behind.
  releaseMemory();
  const steps = new StepReporter(1, onStep);
  steps.begin(text);
  await createClassArchive(runtime, archive);
  steps.reportDone(text);
}
