/** Uploads Apache Storm to a cluster whose nodes need it. */

import type { JavaContext, Program } from "../../../java/index.ts";
import { findStormJars, installStorm, resolveStorm } from "../../../java/toolchain.ts";
import { writeTar } from "../../../platform/base/tar.ts";
import { getStormBlobKey, listSoftwareEntries } from "../../../software/index.ts";
import { keepBlob, type NimbusClient } from "../../client/index.ts";
import type { JavaEvent } from "./events.ts";

/** Half of Storm's size. Only Apache's nimbus uses it. */
const rocksDbJar = /\/rocksdbjni-([^/]+)\.jar$/;

/**
 * Stores Apache Storm in the cluster, once, for the nodes that run Java topologies. `home` is the folder of Storm on
 * this machine. Returns false if the cluster has it already.
 */
export function uploadStorm(
  context: JavaContext<JavaEvent>,
  client: NimbusClient,
  home: string,
  version: string,
): Promise<boolean> {
  const { runtime, labHome, onEvent } = context;
  const buildArchive = async () => {
    const isRight = (await runtime.fs.stat(`${home}/lib/storm-client-${version}.jar`)) !== null;
    const right = isRight ? home : (await installStorm(context, resolveStorm(labHome, version))).home;
    const entries = (await listSoftwareEntries(runtime, right)).filter(({ path }) => !rocksDbJar.test(path));
    const size = entries.reduce((sum, { content }) => sum + content.size, 0);
    onEvent({ type: "stormUploadStarted", version, totalBytes: size });
    return { size, pieces: writeTar(entries) };
  };
  return keepBlob(client, getStormBlobKey(version), buildArchive, (sentBytes, totalBytes) =>
    onEvent({ type: "uploadProgress", sentBytes, totalBytes }),
  );
}

/** Makes the jar that `uploadStorm` leaves out a dependency of the program, if its code uses that jar. */
export async function addOmittedArtifacts(program: Program): Promise<Program> {
  const { code, home, toolchain, artifacts } = program;
  if (!code.namesClass("org/rocksdb/") || code.hasClass("org/rocksdb/RocksDB")) return program;
  const jar = (await findStormJars(toolchain.runtime.fs, home)).find((path) => rocksDbJar.test(path));
  if (jar === undefined) return program;
  return { ...program, artifacts: { ...artifacts, [`org.rocksdb:rocksdbjni:${rocksDbJar.exec(jar)?.[1]}`]: jar } };
}
