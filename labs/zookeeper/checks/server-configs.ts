/** Reads the student's files like a ZooKeeper server, and returns the servers that they describe. */

import { describeError, type FolderCheckContext, type Observation, readZooKeeperConfig } from "storm-lab/lab";

type Config = Awaited<ReturnType<typeof readZooKeeperConfig>>["config"];

/** The server configuration parsed from one zoo.cfg. */
export interface ServerConfig {
  /** The path, relative to the lab's folder. */
  readonly file: string;
  readonly clientPort: number;
  /** The id in myid; 0: the server belongs to no ensemble. */
  readonly id: number;
  readonly config: Config;
}

/** A configuration error, with the message that the server itself would print. */
export interface ConfigMistake {
  readonly file: string;
  readonly mistake: Observation;
}

export const expectedServers = 3;

export async function readServerConfig(
  { runtime, folder }: FolderCheckContext,
  file: string,
): Promise<ServerConfig | ConfigMistake> {
  try {
    const { id, config } = await readZooKeeperConfig(runtime, folder, file);
    return { file, clientPort: config.clientPort ?? 0, id, config };
  } catch (error) {
    const { reason, en, zh } = describeError(error);
    return {
      file,
      mistake: {
        reason: ["invalid-config", reason],
        en: en.replaceAll(`${folder}/`, ""),
        zh: zh.replaceAll(`${folder}/`, ""),
      },
    };
  }
}

/** Reads the zoo.cfg in each folder whose name is a number, as in the tutorial. */
export async function readServerConfigs(context: FolderCheckContext): Promise<(ServerConfig | ConfigMistake)[]> {
  const { runtime, folder } = context;
  const names = (await runtime.fs.list(folder)).filter((name) => /^\d+$/.test(name));
  return Promise.all(names.map((name) => readServerConfig(context, `${name}/zoo.cfg`)));
}

/** Returns the servers without mistakes, sorted by number. */
export async function readValidConfigs(context: FolderCheckContext): Promise<ServerConfig[]> {
  const servers = (await readServerConfigs(context)).filter((server) => "id" in server);
  return servers.sort((a, b) => a.id - b.id);
}

/** Returns the first mistake that prevents the servers from forming an ensemble, or null. */
export function findMistake(found: readonly (ServerConfig | ConfigMistake)[]): ConfigMistake | null {
  const servers: ServerConfig[] = [];
  for (const server of found) {
    if ("mistake" in server) return server;
    const { file, config, clientPort, id } = server;
    const createMistake = (mistake: Observation) => ({ file, mistake });
    const { size } = config.servers;
    if (size < expectedServers)
      return createMistake({
        reason: "missing-server-lines",
        en: `${file} has only ${size} of the ${expectedServers} required server.N lines`,
        zh: `${file} 里只有 ${size} 行 server.N=…，需要 ${expectedServers} 行`,
      });
    for (const other of servers) {
      const en = `${file} and ${other.file}`;
      const zh = `${file} 和 ${other.file}`;
      if (formatServers(other) !== formatServers(server))
        return createMistake({
          reason: "different-server-lines",
          en: `${en} have different server.N lines`,
          zh: `${zh} 的 server.N 行不一样`,
        });
      if (other.clientPort === clientPort)
        return createMistake({
          reason: "same-client-port",
          en: `${en} both have clientPort=${clientPort}`,
          zh: `${zh} 都写着 clientPort=${clientPort}`,
        });
      const shared = (["dataDir", "dataLogDir"] as const).find((key) => other.config[key] === config[key]);
      if (shared !== undefined)
        return createMistake({
          reason: "same-directory",
          en: `${en} have the same ${shared}`,
          zh: `${zh} 的 ${shared} 相同`,
        });
      if (other.id === id)
        return createMistake({
          reason: "same-myid",
          en: `${en} both belong to a server with myid ${id}`,
          zh: `${zh} 的 myid 都是 ${id}`,
        });
    }
    servers.push(server);
  }
  return null;
}

function formatServers({ config }: ServerConfig): string {
  return JSON.stringify([...config.servers.values()]);
}
