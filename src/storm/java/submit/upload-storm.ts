/** Uploads Apache Storm to a cluster whose nodes need it. */

import type { JavaContext } from "../../../java/index.ts";
import { installStorm, resolveStorm } from "../../../java/toolchain.ts";
import { dirname } from "../../../platform/base/paths.ts";
import { getStormBlobKey, packSoftware } from "../../../software/index.ts";
import { keepBlob, type NimbusClient } from "../../client/index.ts";
import type { JavaEvent } from "./events.ts";

/**
 * Stores Apache Storm in the cluster, once, for the nodes that run Java topologies. `home` is the folder of Storm on
 * this machine.
 */
export async function uploadStorm(
  context: JavaContext<JavaEvent>,
  client: NimbusClient,
  home: string,
  version: string,
): Promise<void> {
  const { runtime, labHome, onEvent } = context;
  const pack = `${labHome}/apache/${getStormBlobKey(version)}.${runtime.processes.pid}`;
  const buildArchive = async () => {
    const isRight = (await runtime.fs.stat(`${home}/lib/storm-client-${version}.jar`)) !== null;
    const right = isRight ? home : (await installStorm(context, resolveStorm(labHome, version))).home;
    await runtime.fs.makeDirectory(dirname(pack));
    try {
      await packSoftware(runtime, right, pack);
      const bytes = await runtime.fs.readFile(pack);
      onEvent({ type: "stormUploadStarted", version, totalBytes: bytes.length });
      return bytes;
    } finally {
      await runtime.fs.remove(pack);
    }
  };
  await keepBlob(client, getStormBlobKey(version), buildArchive, (sentBytes, totalBytes) =>
    onEvent({ type: "uploadProgress", sentBytes, totalBytes }),
  );
}
