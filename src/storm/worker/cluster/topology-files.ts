/** Reads a topology's structure and conf from the files that the supervisor has downloaded. */
import { gunzipSync } from "node:zlib";
import { defineError, exitCodes, getErrorMessage } from "../../../platform/base/index.ts";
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

/** The maximum size of a decompressed conf. */
const confBytesMax = 16 * 1024 * 1024;

/** `directory` is the topology's folder in `stormdist`. Throws SL-WORKER-CODE. */
export async function readTopologyFiles(runtime: Runtime, directory: string): Promise<TopologyFiles> {
  try {
    const [code, conf] = await Promise.all([
      runtime.fs.readFile(`${directory}/${stormDistFiles.code}`),
      runtime.fs.readFile(`${directory}/${stormDistFiles.conf}`),
    ]);
    const text = gunzipSync(conf, { maxOutputLength: confBytesMax }).toString("utf8");
    return {
      topology: gzipThrift(StormTopology).decode(code),
      conf: confFromJson(text, { en: stormDistFiles.conf, zh: `${stormDistFiles.conf} ` }),
    };
  } catch (error) {
    throw workerCodeError(directory, error);
  }
}

const workerCodeError = defineError({
  code: "SL-WORKER-CODE",
  meaning: {
    en: "A worker cannot read the topology files that its supervisor downloaded.",
    zh: "worker 无法读取 supervisor 下载的 topology 文件。",
  },
  hint: {
    en: "Stop the supervisor, delete supervisor/stormdist under storm.local.dir, and start the supervisor again.",
    zh: "请停止 supervisor，删除 storm.local.dir 下的 supervisor/stormdist，然后重新启动 supervisor。",
  },
  exitCode: exitCodes.refused,
  describe: (directory: string, error: unknown) => ({
    what: {
      en: `cannot read the topology files in ${directory}: ${getErrorMessage(error)}`,
      zh: `无法读取 ${directory} 里的 topology 文件：${getErrorMessage(error)}`,
    },
    why: {
      en: "the supervisor has not downloaded the files, or they have been modified",
      zh: "supervisor 尚未下载这些文件，或文件已被修改",
    },
    hint: {
      en: `stop the supervisor, delete the folder ${directory}, and start the supervisor so that it downloads the files again`,
      zh: `请停止 supervisor，删除文件夹 ${directory}，然后启动 supervisor 以重新下载这些文件`,
    },
    cause: error,
  }),
});
