/**
 * Reads `dataDir/myid`, which says which of the configured servers this one is.
 * Source: QuorumPeerConfig.setupMyId of ZooKeeper 3.8.
 */

import {
  decodeText,
  defineError,
  exitCodes,
  formatMoveCommand,
  formatWriteCommand,
  verbatim,
} from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { ZooConfig } from "./config.ts";

/** Throws SL-ZK-MYID. */
export async function readMyId(runtime: Runtime, config: ZooConfig): Promise<number> {
  const path = `${config.dataDir}/myid`;
  const known = [...config.servers.keys()].join(", ");
  const writeHint = {
    en: `run \`${formatWriteCommand("N", path)}\`, where N is this server's number (one of ${known})`,
    zh: `请运行 \`${formatWriteCommand("N", path)}\`，其中 N 是本服务器的编号（${known} 之一）`,
  };
  if ((await runtime.fs.stat(path)) === null) {
    const misplaced =
      config.dataLogDir !== config.dataDir && (await runtime.fs.stat(`${config.dataLogDir}/myid`)) !== null;
    throw zkMyidError({
      what: { en: `${path} file is missing`, zh: `缺少文件 ${path}` },
      why: misplaced
        ? {
            en: "there is a myid file in dataLogDir, but ZooKeeper looks for it in dataDir",
            zh: "dataLogDir 中有 myid 文件，但 ZooKeeper 只在 dataDir 中查找",
          }
        : {
            en: `the configuration lists ${config.servers.size} servers, so each one needs this file to identify itself`,
            zh: `配置中列出了 ${config.servers.size} 个服务器，每个服务器都需要通过该文件确定自己的编号`,
          },
      hint: misplaced ? verbatim(formatMoveCommand(`${config.dataLogDir}/myid`, path)) : writeHint,
    });
  }
  const text = decodeText(await runtime.fs.readFile(path), path).trim();
  const id = Number(text);
  if (!/^\d+$/.test(text) || !config.servers.has(id)) {
    throw zkMyidError({
      what: {
        en: `${path} contains "${text.slice(0, 40)}", which does not match any server line`,
        zh: `${path} 的内容为“${text.slice(0, 40)}”，与所有 server 行的编号都不匹配`,
      },
      why: {
        en: `${config.source} lists server ${known}; the number in myid must be one of them`,
        zh: `${config.source} 列出了服务器 ${known}；myid 里的编号必须是其中之一`,
      },
      hint: {
        en: `correct ${path}, or add the line server.${/^\d+$/.test(text) ? text : "N"}=host:quorumPort:electionPort to every zoo.cfg`,
        zh: `改正 ${path}，或在每个 zoo.cfg 里加上一行 server.${/^\d+$/.test(text) ? text : "N"}=host:quorumPort:electionPort`,
      },
    });
  }
  return id;
}

const zkMyidError = defineError({
  code: "SL-ZK-MYID",
  meaning: {
    en: "The myid file in dataDir is missing, or its number does not match any server line, so the server cannot identify itself.",
    zh: "dataDir 中没有 myid 文件，或其中的编号与所有 server 行都不匹配，因此服务器无法确定自己的编号。",
  },
  hint: { en: "Write the server's number to dataDir/myid.", zh: "把这台服务器的编号写进 dataDir/myid。" },
  exitCode: exitCodes.preflight,
});
