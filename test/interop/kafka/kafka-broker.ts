/** Runs a real Kafka with one broker and no ZooKeeper, with its data in a folder. Tests kill it and start it again. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { mavenJars } from "../../../scripts/interop/maven-jars.ts";
import { freePorts, type RunningProcess, startProcess, timeouts } from "../../kit/index.ts";

const version = "4.1.1";
/** Any id works, as long as it never changes. */
const clusterId = "MkU3OEVBNTcwNTJENDM2Qg";

export class KafkaBroker implements AsyncDisposable {
  readonly address: string;
  readonly #folder: string;
  readonly #classPath: string;
  #process: RunningProcess | null = null;

  private constructor(folder: string, classPath: string, port: number) {
    this.#folder = folder;
    this.#classPath = classPath;
    this.address = `127.0.0.1:${port}`;
  }

  static async start(folder: string): Promise<KafkaBroker> {
    const jars = await mavenJars(`apache-kafka-${version}`, [
      { group: "org.apache.kafka", artifact: "kafka_2.13", version },
      { group: "org.slf4j", artifact: "slf4j-simple", version: "1.7.36" },
    ]);
    const [port = 0, controllerPort = 0] = await freePorts(2);
    const broker = new KafkaBroker(folder, join(jars, "*"), port);
    await writeFile(join(folder, "server.properties"), properties(folder, broker.address, controllerPort));
    await using format = broker.#java("kafka.tools.StorageTool", "format", "-t", clusterId, "-c", broker.#config);
    await format.assertExit(0, timeouts.cluster);
    await broker.startAgain().catch(async (error: unknown) => {
      await broker.kill();
      throw error;
    });
    return broker;
  }

  async startAgain(): Promise<void> {
    this.#process = this.#java("kafka.Kafka", this.#config);
    await this.#process.line(/Kafka Server started/, timeouts.cluster);
  }

  /** Sends SIGKILL. */
  async kill(): Promise<void> {
    await this.#process?.kill();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.kill();
  }

  get #config(): string {
    return join(this.#folder, "server.properties");
  }

  #java(...words: string[]): RunningProcess {
    return startProcess("java", ["-Xmx512m", "-cp", this.#classPath, ...words]);
  }
}

function properties(folder: string, address: string, controllerPort: number): string {
  return `
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:${controllerPort}
listeners=PLAINTEXT://${address},CONTROLLER://127.0.0.1:${controllerPort}
advertised.listeners=PLAINTEXT://${address}
controller.listener.names=CONTROLLER
log.dirs=${join(folder, "logs")}
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
log.segment.bytes=1048576
log.retention.check.interval.ms=1000
log.segment.delete.delay.ms=100
`;
}
