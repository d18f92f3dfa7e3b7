/** Finds Java on a node of storm-lab's own engine, and gets Apache Storm for its Java topologies. */
import {
  apacheStormVersion,
  getSoftware,
  install,
  isThere,
  type Java,
  javaHere,
  pathWithStormLab,
  runTool,
  softwareIn,
  stormBlobKey,
  unpackSoftware,
} from "../../../provision/index.ts";
import type { Runtime } from "../../base/index.ts";
import { KeyNotFoundException } from "../../wire/thrift/index.ts";
import { writeWorkerLogging } from "../launcher/shared-files.ts";
import { classArchive } from "./class-archive.ts";

/** Writes a blob of the cluster into a file. */
type Download = (key: string, path: string) => Promise<void>;

/** `base`: STORM_LAB_HOME. Clusters on one machine share what is there. */
export function javaOfNode(runtime: Runtime, base: string, stormVersion = apacheStormVersion) {
  const storm = softwareIn(base, "apache-storm", stormVersion);
  /** Several slots may need it at the same time. */
  let coming: Promise<void> | null = null;
  const archiveOptions = classArchive(runtime, storm.home);
  const find = async (): Promise<Java | null> => {
    const java = await javaHere(runtime);
    return typeof java === "string" ? null : java;
  };
  const get = async (download: Download): Promise<void> => {
    if (await isThere(runtime, storm)) return;
    try {
      await install(runtime, storm, async (work) => {
        try {
          await download(stormBlobKey(stormVersion), `${work}.tar`);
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
  const programs = async (download: Download) => {
    const java = await find();
    coming ??= get(download).finally(() => {
      coming = null;
    });
    await coming;
    const logging = await writeWorkerLogging(runtime, storm.home);
    const quickStart = java === null ? [] : await archiveOptions(java.home);
    return { java: java === null ? "java" : `${java.home}/bin/java`, storm: storm.home, logging, quickStart };
  };
  const untar = async (file: string, directory: string): Promise<void> => {
    const run = await runTool(runtime, "tar", ["-xof", file, "-C", directory]);
    if (run?.code !== 0) throw new Error(`tar has failed: ${run?.said ?? "this node does not have it"}`);
  };
  return {
    version: async () => (await find())?.version ?? null,
    programs,
    pathWithStormLab: (folder: string, path?: string) => pathWithStormLab(runtime, folder, path),
    untar,
  };
}
