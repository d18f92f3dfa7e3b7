/**
 * Runs a real broker of Kafka, alone or with others on a ZooKeeper, with its data in a folder.
 * Tests kill it and start it again.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fetchKafka } from "../../../scripts/interop/apache-kafka-jars.ts";
import { fetchMavenJars } from "../../../scripts/interop/maven-jars.ts";
import { loadKafkaAdmin } from "../../../src/services/kafka/client/index.ts";
import {
  eventually,
  findFreePort,
  findFreePorts,
  type RunningProcess,
  startProcess,
  timeouts,
} from "../../kit/index.ts";

const version = "4.4.0";
/** Any id works, as long as it never changes. */
const clusterId = "MkU3OEVBNTcwNTJENDM2Qg";

export class KafkaBroker implements AsyncDisposable {
  readonly address: string;
  readonly #folder: string;
  readonly #classPath: string;
  #jvmOptions: readonly string[] = [];
  #process: RunningProcess | null = null;

  private constructor(folder: string, classPath: string, port: number) {
    this.#folder = folder;
    this.#classPath = classPath;
    this.address = `127.0.0.1:${port}`;
  }

  static async start(folder: string, jvmOptions: readonly string[] = []): Promise<KafkaBroker> {
    const [port = 0, controllerPort = 0] = await findFreePorts(2);
    const broker = new KafkaBroker(folder, await fetchClassPath(), port);
    broker.#jvmOptions = jvmOptions;
    await broker.#writeConfig(`
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:${controllerPort}
listeners=PLAINTEXT://${broker.address},CONTROLLER://127.0.0.1:${controllerPort}
controller.listener.names=CONTROLLER
offsets.topic.replication.factor=1`);
    await using format = broker.#startJava("kafka.tools.StorageTool", "format", "-t", clusterId, "-c", broker.#config);
    await format.assertExit(0, timeouts.cluster);
    return broker.#startOrKill();
  }

  /**
   * Starts one of two brokers that keep their metadata in ZooKeeper.
   * Kafka 4 cannot, so it is the version of `--with kafka`. The lines of `config` take precedence.
   */
  static async startOnZooKeeper(folder: string, id: number, connectString: string, config = ""): Promise<KafkaBroker> {
    const broker = new KafkaBroker(folder, join(await fetchKafka(), "lib", "*"), await findFreePort());
    await broker.#writeConfig(`
broker.id=${id}
zookeeper.connect=${connectString}
zookeeper.connection.timeout.ms=${timeouts.command}
listeners=PLAINTEXT://${broker.address}
offsets.topic.replication.factor=2
${config}`);
    return broker.#startOrKill();
  }

  async startAgain(): Promise<void> {
    this.#process = this.#startJava("kafka.Kafka", this.#config);
    await this.#process.waitForLine(/Kafka Server started|\[KafkaServer id=\d+\] started/, timeouts.cluster);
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

  async #startOrKill(): Promise<this> {
    try {
      await this.startAgain();
      await this.#waitForMetadata();
      return this;
    } catch (error) {
      await this.kill();
      throw error;
    }
  }

  /** A broker logs "started" before the controller has sent it the list of brokers. Until then it creates no topic. */
  async #waitForMetadata(): Promise<void> {
    const admin = await loadKafkaAdmin(this.address);
    const isServing = async () => (await admin.isServing([])) || undefined;
    await eventually(isServing, timeouts.cluster, "the broker's metadata").finally(() => admin.close());
  }

  async #writeConfig(lines: string): Promise<void> {
    await mkdir(this.#folder, { recursive: true });
    await writeFile(
      this.#config,
      `${lines}
advertised.listeners=PLAINTEXT://${this.address}
log.dirs=${join(this.#folder, "logs")}
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
group.initial.rebalance.delay.ms=0
log.segment.bytes=1048576
log.retention.check.interval.ms=1000
log.segment.delete.delay.ms=100
`,
    );
  }

  #startJava(...args: string[]): RunningProcess {
    // Verifying Kafka's own bytecode would only slow down each start.
    const options = ["-Xmx512m", "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"];
    return startProcess("java", [...options, ...this.#jvmOptions, "-cp", this.#classPath, ...args]);
  }
}

async function fetchClassPath(): Promise<string> {
  const jars = await fetchMavenJars(`apache-kafka-${version}`, [
    { group: "org.apache.kafka", artifact: "kafka_2.13", version },
    { group: "org.slf4j", artifact: "slf4j-simple", version: "1.7.36" },
  ]);
  return join(jars, "*");
}
