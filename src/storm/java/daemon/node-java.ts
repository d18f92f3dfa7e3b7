/** Finds Java on a node of storm-lab's own engine, and gets Apache Storm for its Java topologies. */

import {
  listAddressOptions,
  listAgentOptions,
  listHugePageOptions,
  listJvmOptions,
  listWorkerTuning,
  type Toolchain,
  writeAgentJar,
  writeRewrittenStorm,
} from "../../../java/toolchain.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { KeyNotFoundException } from "../../../platform/wire/thrift/index.ts";
import { type Runtime, readClusterServer, systemFeatures } from "../../../runtime/index.ts";
import { allServices, toServerAddresses } from "../../../services/index.ts";
import {
  type ApacheSoftware,
  addStormLabToPath,
  apacheStormVersion,
  createAtomically,
  formatLoggingFile,
  getSoftware,
  getStormBlobKey,
  isSoftwareInstalled,
  type Java,
  olderJavaMax,
  openClassArchive,
  readLocalJavaFacts,
  resolveSoftware,
  runTool,
  unpackSoftware,
  workerLibrary,
} from "../../../software/index.ts";
import { followPermits } from "../../../software/standby/index.ts";
import { launcherClass, writeExtension, writeLauncher, writeWorkerLogging } from "../jar-launcher/shared-files.ts";
import type { JavaPrograms } from "../worker/launch-command.ts";
import { describeWorkerArchive } from "./worker-archive.ts";

/** Downloads a blob from the cluster to a file. */
type Download = (key: string, path: string) => Promise<void>;

/** `base` is STORM_LAB_HOME, whose files are shared by all clusters on the machine. */
export function createNodeJava(runtime: Runtime, base: string, stormVersion = apacheStormVersion) {
  const storm = resolveSoftware(base, "apache-storm", stormVersion);
  /** These promises are shared, because several slots may need the same files concurrently. */
  let downloading: Promise<string> | null = null;
  let writing: ReturnType<typeof writeSupport> | null = null;
  let rewriting: Promise<string | null> | null = null;
  const find = async (): Promise<{ readonly usual: Java; readonly older: Java } | null> => {
    const { java, olderJava } = await readLocalJavaFacts(runtime, []);
    return typeof java === "string" ? null : { usual: java, older: olderJava ?? java };
  };
  const rewriteStorm = (toolchain: Toolchain) => {
    rewriting ??= writeRewrittenStorm(toolchain, "worker").finally(() => {
      rewriting = null;
    });
    return rewriting;
  };
  /** Installs Storm if it is missing. `archive` describes the workers' class archive, and is null without Java. */
  const install = async (download: Download, isTuned: boolean, prefersOlder = false) => {
    const java = (await find())?.[prefersOlder ? "older" : "usual"] ?? null;
    downloading ??= fetchStorm(runtime, storm, download).finally(() => {
      downloading = null;
    });
    const stormHome = await downloading;
    const toolchain = { runtime, labHome: base, java: java === null ? "java" : `${java.home}/bin/java`, stormHome };
    const rewritten = isTuned ? await rewriteStorm(toolchain) : null;
    return { java, toolchain, rewritten, archive: java && describeWorkerArchive(java.home, stormHome, rewritten) };
  };
  const resolvePrograms = async (download: Download, isTuned: boolean, prefersOlder: boolean) => {
    const { java, toolchain, rewritten, archive } = await install(download, isTuned, prefersOlder);
    const logging = formatLoggingFile(await writeWorkerLogging(runtime, toolchain.stormHome));
    const opened = archive && (await openClassArchive(runtime, archive));
    // A missing archive is made in the background, for later workers.
    void opened?.finish();
    const options = [
      ...(await listJvmOptions(runtime.fs, toolchain.java, "worker")),
      ...(rewritten === null ? [] : await listHugePageOptions(runtime.fs)),
      ...(opened?.flags ?? []),
    ];
    writing ??= writeSupport(toolchain).finally(() => {
      writing = null;
    });
    return {
      java: toolchain.java,
      lacksJava8Locales: java !== null && java.version > olderJavaMax,
      storm: toolchain.stormHome,
      library: workerLibrary,
      logging,
      options,
      tuning: rewritten === null ? null : { jar: rewritten, listOptions: listWorkerTuning },
      ...(await writing),
    };
  };
  const untar = async (file: string, directory: string): Promise<void> => {
    const run = await runTool(runtime, "tar", ["-xof", file, "-C", directory]);
    if (run?.code !== 0) throw new Error(`tar failed: ${run?.output ?? "not installed on this node"}`);
  };
  return {
    readVersions: async () => {
      const found = await find();
      return found && { usual: found.usual.version, older: found.older.version };
    },
    fetchPrograms: resolvePrograms,
    install,
    prepareServicesAgent: async ({ java, storm: stormHome }: JavaPrograms, hosts: readonly string[]) => [
      ...(await listAgentOptions({ runtime, labHome: base, java, stormHome }, hosts)),
      ...listAddressOptions(
        toServerAddresses(Object.fromEntries(allServices.map((name) => [name, readClusterServer(name)]))),
      ),
    ],
    prepareProgressAgent: ({ java, storm: stormHome }: JavaPrograms) =>
      listProgressOptions({ runtime, labHome: base, java, stormHome }),
    preparePath: (folder: string, path?: string) => addStormLabToPath(runtime, folder, path),
    followPermits: () => followPermits(runtime, base),
    untar,
  };
}

/**
 * Returns the folder of this machine's Storm, or else of the cluster's copy. That copy lacks a jar of Apache's nimbus,
 * so its folder must not pass for a whole Storm.
 */
async function fetchStorm(runtime: Runtime, storm: ApacheSoftware, download: Download): Promise<string> {
  const copy = `${storm.home}-worker`;
  for (const home of [storm.home, copy]) if (await isSoftwareInstalled(runtime, { ...storm, home })) return home;
  try {
    await createAtomically(runtime, copy, async (work) => {
      try {
        await download(getStormBlobKey(storm.source), `${work}.tar`);
        await unpackSoftware(runtime, work);
      } finally {
        await runtime.fs.remove(`${work}.tar`);
      }
    });
    return copy;
  } catch (error) {
    if (!KeyNotFoundException.is(error)) throw error;
    await getSoftware(runtime, storm);
    return storm.home;
  }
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
