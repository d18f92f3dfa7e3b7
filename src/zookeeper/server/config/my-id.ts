/** Reads `dataDir/myid`, which says which of the configured servers this one is. Source: QuorumPeerConfig.setupMyId of ZooKeeper 3.8. */
import { formatMoveCommand, formatWriteCommand } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { configError } from "../errors.ts";
import type { ZooConfig } from "./config.ts";

/** Throws SL-ZK-MYID. */
export async function readMyId(runtime: Runtime, config: ZooConfig): Promise<number> {
  const path = `${config.dataDir}/myid`;
  const known = [...config.servers.keys()].join(", ");
  const writeHint = `${formatWriteCommand("N", path)}   with this server's number out of ${known}`;
  if ((await runtime.fs.stat(path)) === null) {
    const misplaced =
      config.dataLogDir !== config.dataDir && (await runtime.fs.stat(`${config.dataLogDir}/myid`)) !== null;
    throw configError(
      "SL-ZK-MYID",
      `${path} file is missing`,
      misplaced
        ? `dataLogDir has one, but ZooKeeper looks in dataDir`
        : `with ${config.servers.size} server lines each server must know which one it is`,
      misplaced ? formatMoveCommand(`${config.dataLogDir}/myid`, path) : writeHint,
    );
  }
  const bytes = Buffer.from(await runtime.fs.readFile(path));
  if (bytes[0] === 0xff && bytes[1] === 0xfe)
    throw configError(
      "SL-ZK-MYID",
      `${path} is written in UTF-16`,
      "the > of Windows PowerShell writes that, and ZooKeeper cannot read it",
      writeHint,
    );
  const text = bytes.toString("utf8").trim();
  const id = Number(text);
  if (!/^\d+$/.test(text) || !config.servers.has(id)) {
    throw configError(
      "SL-ZK-MYID",
      `${path} holds "${text.slice(0, 40)}", which no server line has`,
      `${config.source} lists server ${known}; the number in myid must be one of them`,
      `correct ${path}, or add the line server.${/^\d+$/.test(text) ? text : "N"}=host:quorumPort:electionPort to every zoo.cfg`,
    );
  }
  return id;
}
