/** Finds Java on a node of storm-lab's own engine, and gets Apache Storm for its Java topologies. */

import {
  listAgentOptions,
  listJvmOptions,
  listWorkerTuning,
  type Toolchain,
  writeAgentJar,
  writeRewrittenStorm,
} from "../../../java/toolchain.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { KeyNotFoundException } from "../../../platform/wire/thrift/index.ts";
import { type Runtime, systemFeatures } from "../../../runtime/index.ts";
import {
  addStormLabToPath,
  apacheStormVersion,
  createAtomically,
  findLocalJava,
  formatLoggingFile,
  getSoftware,
  getStormBlobKey,
  isSoftwareInstalled,
  type Java,
  resolveSoftware,
  runTool,
  unpackSoftware,
  workerLibrary,
} from "../../../software/index.ts";
import { launcherClass, writeExtension, writeLauncher, writeWorkerLogging } from "../jar-launcher/shared-files.ts";
import { createWorkerArchive } from "./worker-archive.ts";

/** Downloads a blob from the cluster to a file. */
type Download = (key: string, path: string) => Promise<void>;

/** `base` is STORM_LAB_HOME, whose files are shared by all clusters on the machine. */
export function createNodeJava(runtime: Runtime, base: string, stormVersion = apacheStormVersion) {
  const storm = resolveSoftware(base, "apache-storm", stormVersion);
  /** These promises are shared, because several slots may need the same files concurrently. */
  let downloading: Promise<void> | null = null;
  let writing: ReturnType<typeof writeSupport> | null = null;
  let rewriting: Promise<string | null> | null = null;
  const archiveOptions = createWorkerArchive(runtime, storm.home);
  const find = async (): Promise<Java | null> => {
    const java = await findLocalJava(runtime);
    return typeof java === "string" ? null : java;
  };
  const get = async (download: Download): Promise<void> => {
    if (await isSoftwareInstalled(runtime, storm)) return;
    try {
      await createAtomically(runtime, storm.home, async (work) => {
        try {
          await download(getStormBlobKey(stormVersion), `${work}.tar`);
          await unpackSoftware(runtime, work);
        } finally {
          await runtime.fs.remove(`${work}.tar`);
        }
      });
    } catch (error) {
      if (!KeyNotFoundException.is(error)) throw error;
      await getSoftware(runtime, storm);
    }
  };
  const rewriteStorm = (toolchain: Toolchain) => {
    rewriting ??= writeRewrittenStorm(toolchain, "worker").finally(() => {
      rewriting = null;
    });
    return rewriting;
  };
  const resolvePrograms = async (download: Download, isTuned: boolean) => {
    const java = await find();
    downloading ??= get(download).finally(() => {
      downloading = null;
    });
    await downloading;
    const logging = formatLoggingFile(await writeWorkerLogging(runtime, storm.home));
    const program = java === null ? "java" : `${java.home}/bin/java`;
    const toolchain = { runtime, labHome: base, java: program, stormHome: storm.home };
    const rewritten = isTuned ? await rewriteStorm(toolchain) : null;
    const options = [
      ...(await listJvmOptions(runtime.fs, program, "worker")),
      ...(java === null ? [] : await archiveOptions(java.home, rewritten === null ? [] : [rewritten])),
    ];
    writing ??= writeSupport(toolchain).finally(() => {
      writing = null;
    });
    return {
      java: program,
      storm: storm.home,
      library: workerLibrary,
      logging,
      options,
      tuning: rewritten === null ? null : { jar: rewritten, listOptions: listWorkerTuning },
      ...(await writing),
    };
  };
  const untar = async (file: string, directory: string): Promise<void> => {
    const run = await runTool(runtime, "tar", ["-xof", file, "-C", directory]);
    if (run?.code !== 0) throw new Error(`tar has failed: ${run?.output ?? "this node does not have it"}`);
  };
  return {
    readVersion: async () => (await find())?.version ?? null,
    fetchPrograms: resolvePrograms,
    prepareServicesAgent: ({ java }: { readonly java: string }, hosts: readonly string[]) =>
      listAgentOptions({ runtime, labHome: base, java, stormHome: storm.home }, hosts),
    prepareProgressAgent: ({ java }: { readonly java: string }) =>
      listProgressOptions({ runtime, labHome: base, java, stormHome: storm.home }),
    preparePath: (folder: string, path?: string) => addStormLabToPath(runtime, folder, path),
    untar,
  };
}

/** Writes the classes of storm-lab that a worker needs. */
async function writeSupport(toolchain: Toolchain) {
  const launcher = systemFeatures.hasSignals
    ? {}
    : { launcher: { folder: await writeLauncher(toolchain), className: launcherClass } };
  return { extension: await writeExtension(toolchain), ...launcher };
}

async function listProgressOptions(toolchain: Toolchain): Promise<string[]> {
  try {
    return [await writeAgentJar(toolchain, "progress-agent")];
  } catch (error) {
    toolchain.runtime.log.warn(`A Java worker will not report its watermarks: ${getErrorMessage(error)}`);
    return [];
  }
}
