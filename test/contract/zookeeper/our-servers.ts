/**
 * Starts storm-lab's servers as real processes for the contract.
 * scripts/interop/apache-zookeeper.ts does the same for Apache's.
 */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "../../../src/platform/base/paths.ts";
import { sendFourLetterWord } from "../../../src/zookeeper/index.ts";
import {
  eventually,
  findFreePorts,
  type RunningProcess,
  repositoryRoot,
  startProcess,
  timeouts,
} from "../../kit/index.ts";
import { tickTimeMs } from "./contract.ts";
import { type ContractEnsemble, type ContractServer, runtime } from "./world.ts";

export interface OursOptions {
  /** The folder for `N/data` and `N/zoo.cfg`. Without it, a temporary folder is used and removed at the end. */
  readonly folder?: string;
  readonly clientPorts?: readonly number[];
  /** The address on which each server listens for clients. Without it, they listen on every address. */
  readonly clientHosts?: readonly string[];
  /** Lines added to every zoo.cfg. */
  readonly config?: readonly string[];
}

/** Starts servers. A single one is standalone. */
export async function startOurs(count: number, options: OursOptions = {}): Promise<ContractEnsemble> {
  const folder = options.folder ?? (await mkdtemp(join(tmpdir(), "storm-lab-ensemble-")));
  const ports = await findFreePorts(3 * count);
  const lines = Array.from(
    { length: count },
    (_, index) => `server.${index + 1}=127.0.0.1:${ports[count + index]}:${ports[2 * count + index]}`,
  );
  const servers: OurServer[] = [];
  for (let index = 0; index < count; index++) {
    const home = join(folder, String(index + 1));
    const clientPort = options.clientPorts?.[index] ?? (ports[index] as number);
    const host = options.clientHosts?.[index];
    const address = host === undefined ? [] : [`clientPortAddress=${host}`];
    const more = [...address, ...(count > 1 ? lines : []), ...(options.config ?? [])];
    await mkdir(join(home, "data"), { recursive: true });
    await writeFile(join(home, "data", "myid"), `${index + 1}\n`);
    await writeFile(join(home, "zoo.cfg"), buildConfig(home, clientPort, more));
    servers.push(new OurServer(join(home, "zoo.cfg"), host ?? "127.0.0.1", clientPort));
  }
  async function stop(): Promise<void> {
    await Promise.all(servers.map((server) => server.kill()));
    if (options.folder === undefined) await rm(folder, { recursive: true, force: true });
  }
  try {
    for (const server of servers) server.start();
    await Promise.all(servers.map((server) => server.waitUntilServing()));
  } catch (error) {
    await stop();
    throw error;
  }
  return { connectString: servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(","), servers, stop };
}

function buildConfig(home: string, clientPort: number, more: readonly string[]): string {
  const lines = [
    `tickTime=${tickTimeMs}`,
    "initLimit=20",
    "syncLimit=10",
    `dataDir=${join(home, "data")}`,
    `clientPort=${clientPort}`,
    "maxClientCnxns=0",
    "4lw.commands.whitelist=*",
    "admin.enableServer=false",
    "extendedTypesEnabled=true",
    ...more,
  ];
  return `${lines.join("\n")}\n`;
}

class OurServer implements ContractServer {
  readonly clientPort: number;
  readonly #config: string;
  readonly #host: string;
  #process: RunningProcess | null = null;

  constructor(config: string, host: string, clientPort: number) {
    this.#config = config;
    this.#host = host;
    this.clientPort = clientPort;
  }

  start(): void {
    const main = join(repositoryRoot, "src", "cli", "main.ts");
    const node = ["--conditions=storm-lab-source", main];
    this.#process = startProcess(process.execPath, [...node, "zookeeper", "--config", this.#config]);
  }

  async waitUntilServing(): Promise<void> {
    const child = this.#process;
    let ended = false;
    void child?.ended.then(() => {
      ended = true;
    });
    await eventually(
      async () => {
        if (ended) throw new Error(`the server ended:\n${child?.stderr}`);
        const answer = await this.#sendWord("srvr");
        return /^Mode: /m.test(answer) ? true : undefined;
      },
      timeouts.process,
      `the server at port ${this.clientPort}`,
    );
  }

  async kill(): Promise<void> {
    await this.#process?.kill();
    this.#process = null;
  }

  #sendWord(word: string): Promise<string> {
    return sendFourLetterWord(runtime, { host: this.#host, port: this.clientPort }, word, 1000).catch(() => "");
  }
}
