/** Reads a topology's structure and conf from the files that the supervisor has downloaded. */
import { gunzipSync } from "node:zlib";
import { exitCodes, getErrorMessage, StormLabError } from "../../../platform/base/index.ts";
import { gzipThrift, StormTopology } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { stormDistFiles } from "../../cluster-state/index.ts";
import type { Conf } from "../../topology/index.ts";
import { confFromJson } from "../../user-code/index.ts";

export interface TopologyFiles {
  readonly topology: StormTopology;
  /** The topology's own conf, as nimbus keeps it. */
  readonly conf: Conf;
}

/** The largest size of an unpacked conf. */
const confBytesMax = 16 * 1024 * 1024;

/** `directory`: the topology's folder in `stormdist`. Throws SL-WORKER-CODE. */
export async function readTopologyFiles(runtime: Runtime, directory: string): Promise<TopologyFiles> {
  try {
    const [code, conf] = await Promise.all([
      runtime.fs.readFile(`${directory}/${stormDistFiles.code}`),
      runtime.fs.readFile(`${directory}/${stormDistFiles.conf}`),
    ]);
    const text = gunzipSync(conf, { maxOutputLength: confBytesMax }).toString("utf8");
    return { topology: gzipThrift(StormTopology).decode(code), conf: confFromJson(text, stormDistFiles.conf) };
  } catch (error) {
    throw new StormLabError({
      code: "SL-WORKER-CODE",
      what: `the topology's files in ${directory} cannot be read: ${getErrorMessage(error)}`,
      why: "the supervisor has not downloaded them, or somebody has changed them",
      hint: `stop the supervisor, remove the folder ${directory}, and start the supervisor: it downloads the files again`,
      exitCode: exitCodes.refused,
      cause: error,
    });
  }
}
