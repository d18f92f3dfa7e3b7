/** Runs `storm-lab nimbus` as a process of its own, and calls it as clients do. */
import { writeFile } from "node:fs/promises";
import { connectThrift, type ThriftClient } from "../../src/network/rpc/index.ts";
import { Nimbus, type StormTopology } from "../../src/platform/wire/thrift/index.ts";
import {
  eventually,
  findFreePort,
  type RunningProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { runtime } from "./zookeeper-process.ts";

type NimbusCalls = ThriftClient<typeof Nimbus.methods>["calls"];

const host = "127.0.0.1";

export class NimbusProcess {
  readonly folder: TemporaryDirectory;
  readonly port: number;
  readonly #name: string;

  private constructor(folder: TemporaryDirectory, name: string, port: number) {
    this.folder = folder;
    this.#name = name;
    this.port = port;
  }

  /**
   * Prepares a nimbus in `folder`. `name` names its configuration file and its local directory. `conf` adds storm.yaml
   * settings to the classroom timeouts.
   */
  static async prepare(
    folder: TemporaryDirectory,
    zooKeeperPort: number,
    name = "nimbus",
    conf: Readonly<Record<string, unknown>> = {},
  ): Promise<NimbusProcess> {
    const prepared = new NimbusProcess(folder, name, await findFreePort());
    const all = {
      "storm.zookeeper.servers": [host],
      "storm.zookeeper.port": zooKeeperPort,
      "storm.zookeeper.session.timeout": 4000,
      "storm.zookeeper.connection.timeout": 3000,
      "storm.local.hostname": host,
      "storm.local.dir": folder.join(`${name}-local`),
      "nimbus.seeds": [host],
      "nimbus.thrift.port": prepared.port,
      "nimbus.monitor.freq.secs": 1,
      "nimbus.code.sync.freq.secs": 2,
      "topology.message.timeout.secs": 2,
      ...conf,
    };
    const lines = Object.entries(all).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
    await writeFile(prepared.config, `${lines.join("\n")}\n`);
    return prepared;
  }

  get config(): string {
    return this.folder.join(`${this.#name}.yaml`);
  }

  start(): RunningProcess {
    return startStormLab(["nimbus", "--config", this.config], { env: { NO_COLOR: "1" }, cwd: this.folder.path });
  }

  /** Starts nimbus, and waits until it is the leader. */
  async waitUntilLeader(): Promise<RunningProcess> {
    const child = this.start();
    await child.waitForLine(/Accepting leadership/, timeouts.process);
    return child;
  }

  async call<T>(use: (calls: NimbusCalls) => Promise<T>): Promise<T> {
    const { port } = this;
    const client = await eventually(
      () => connectThrift({ runtime, host, port, service: Nimbus, timeoutMs: timeouts.process }).catch(() => undefined),
      timeouts.process,
      "nimbus' Thrift port",
    );
    try {
      return await use(client.calls);
    } finally {
      await client.close();
    }
  }

  submit(name: string, topology: StormTopology, conf: Readonly<Record<string, unknown>> = {}): Promise<void> {
    return this.call(async (calls) => {
      const uploadedJarLocation = await calls.beginFileUpload();
      await calls.uploadChunk({ location: uploadedJarLocation, chunk: Buffer.from(`archive of ${name}`) });
      await calls.finishFileUpload({ location: uploadedJarLocation });
      const jsonConf = JSON.stringify(conf);
      await calls.submitTopology({ name, uploadedJarLocation, jsonConf, topology });
    });
  }
}
