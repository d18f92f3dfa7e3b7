/**
 * Reads `dataDir/myid`, which says which of the configured servers this one is.
 * Source: QuorumPeerConfig.setupMyId of ZooKeeper 3.8.
 */

import {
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
    en: `${formatWriteCommand("N", path)}   with this server's number out of ${known}`,
    zh: `${formatWriteCommand("N", path)}   N 是这个服务器的编号，从 ${known} 中选`,
  };
  if ((await runtime.fs.stat(path)) === null) {
    const misplaced =
      config.dataLogDir !== config.dataDir && (await runtime.fs.stat(`${config.dataLogDir}/myid`)) !== null;
    throw zkMyidError({
      what: { en: `${path} file is missing`, zh: `缺少文件 ${path}` },
      why: misplaced
        ? {
            en: `dataLogDir has one, but ZooKeeper looks in dataDir`,
            zh: "dataLogDir 里有一个，但 ZooKeeper 只在 dataDir 里找",
          }
        : {
            en: `with ${config.servers.size} server lines each server must know which one it is`,
            zh: `有 ${config.servers.size} 个 server 行时，每个服务器都必须知道自己是哪一个`,
          },
      hint: misplaced ? verbatim(formatMoveCommand(`${config.dataLogDir}/myid`, path)) : writeHint,
    });
  }
  const bytes = Buffer.from(await runtime.fs.readFile(path));
  if (bytes[0] === 0xff && bytes[1] === 0xfe)
    throw zkMyidError({
      what: { en: `${path} is written in UTF-16`, zh: `${path} 是 UTF-16 编码的` },
      why: {
        en: "the > of Windows PowerShell writes that, and ZooKeeper cannot read it",
        zh: "Windows PowerShell 的 > 会写出这种编码，而 ZooKeeper 读不了",
      },
      hint: writeHint,
    });
  const text = bytes.toString("utf8").trim();
  const id = Number(text);
  if (!/^\d+$/.test(text) || !config.servers.has(id)) {
    throw zkMyidError({
      what: {
        en: `${path} holds "${text.slice(0, 40)}", which no server line has`,
        zh: `${path} 的内容是“${text.slice(0, 40)}”，没有哪个 server 行是这个编号`,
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
    en: "The file myid in dataDir is missing, or its number is on no server line: the server cannot know which one it is.",
    zh: "dataDir 里没有 myid 文件，或它的编号不在任何 server 行里：服务器不知道自己是哪一台。",
  },
  hint: { en: "Write the server's number into dataDir/myid.", zh: "把这台服务器的编号写进 dataDir/myid。" },
  exitCode: exitCodes.preflight,
});
