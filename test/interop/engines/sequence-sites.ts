/**
 * The environments for command sequences that need Redis, Kafka, Apache Storm or containers. Each has its own Redis.
 */
import { parse } from "yaml";
import { loadKafkaReader } from "../../../src/connectors/index.ts";
import { createLocalSite, type SequenceSite, writeClusterFile } from "../../e2e/sequences/site.ts";
import { type ContainerLab, startContainerLab } from "../../hosts/container-lab.ts";
import { createTemporaryDirectory, eventually, findFreePort, timeouts, waitForOutput } from "../../kit/index.ts";
import { RedisServer } from "../databases/redis-server.ts";
import { withAdmin, withProducer } from "../kafka/kafka-clients.ts";
import { shareStorm } from "../shared-storm.ts";
import { quickJava } from "./engine.ts";

/** An address in the container engine's own network namespace. Both the commands and the containers reach it. */
const redisHost = "10.99.0.1";

export async function createRedisSite(storm: Readonly<Record<string, unknown>> = {}): Promise<SequenceSite> {
  await using stack = new AsyncDisposableStack();
  const folder = stack.use(await createTemporaryDirectory());
  const redis = stack.use(new RedisServer(folder.path, await findFreePort()));
  await redis.start();
  return withCleanup(stack.use(await createLocalSite(`redis://127.0.0.1:${redis.port}`, storm)), stack.move());
}

/** The input is a new topic of this name, with three partitions. */
export async function createKafkaSite(bootstrapServers: string, name: string): Promise<SequenceSite> {
  const topics = [name];
  await withAdmin(bootstrapServers, (admin) => admin.createTopics({ topics, partitions: 3, replicas: 1 }));
  let sent = 0;
  const send = async (lines: readonly string[]) => {
    const messages = lines.map((value) => ({ topic: name, key: "", value, partition: sent++ % 3 }));
    await withProducer(bootstrapServers, (producer) => producer.send({ messages }));
  };
  const isCommitted = async (groupId: string) => {
    const reader = await loadKafkaReader({
      bootstrapServers,
      topics,
      groupId,
      clientId: "test",
      isolationLevel: "read_uncommitted",
    });
    try {
      const offsets = await reader.fetchCommitted(await reader.listPartitions());
      return [...offsets.values()].reduce((sum, offset) => sum + offset, 0) === sent;
    } finally {
      await reader.close();
    }
  };
  // A new broker creates its offsets topic on the first request.
  await eventually(() => isCommitted(name).catch(() => undefined), timeouts.cluster, "the groups' coordinator");
  return { ...(await createRedisSite()), topic: { bootstrapServers, name, send, isCommitted } };
}

/** The cluster begins with storm-lab's engine. */
export async function createApacheSite(): Promise<SequenceSite> {
  const timeoutSecs = Math.ceil(timeouts.response / 1000);
  const site = await createRedisSite({
    ...parse(quickJava).storm,
    "topology.message.timeout.secs": timeoutSecs,
    "nimbus.task.timeout.secs": timeoutSecs,
    "supervisor.worker.timeout.secs": timeoutSecs,
  });
  await shareStorm(site.home);
  return site;
}

/** The clusters share one container engine, and so its image. */
export class ContainerSites implements AsyncDisposable {
  readonly #lab: ContainerLab;
  #created = 0;

  private constructor(lab: ContainerLab) {
    this.#lab = lab;
  }

  static async start(): Promise<ContainerSites> {
    await using stack = new AsyncDisposableStack();
    const lab = stack.use(await startContainerLab());
    await waitForOutput(lab.engine.startInside("ip", ["address", "add", redisHost, "dev", "lo"]), timeouts.process);
    stack.move();
    return new ContainerSites(lab);
  }

  async create(): Promise<SequenceSite> {
    const { engine, stormLab } = this.#lab;
    const number = ++this.#created;
    const cluster = `sequence${number}`;
    // Nothing else listens in the engine's namespace.
    const ports = 10_000 + 200 * number;
    await using stack = new AsyncDisposableStack();
    const { path: folder } = stack.use(await createTemporaryDirectory());
    const redisArgs = ["--bind", redisHost, "--port", String(ports), "--protected-mode", "no", "--dir", folder];
    const redis = stack.use(engine.startInside("redis-server", [...redisArgs, "--appendonly", "yes"]));
    await redis.waitForLine(/Ready to accept connections/, timeouts.response);
    await writeClusterFile(folder, {
      name: cluster,
      target: "containers",
      ports,
      containers: { mounts: [`${folder}:${folder}`] },
    });
    stack.defer(async () => {
      await using down = stormLab("down", "--cluster", cluster, "--yes", "--accept-state-loss");
      await down.exit(timeouts.largeCluster);
    });
    const start = (args: readonly string[]) => stormLab(...args);
    const home = "/export/server/storm-lab";
    return withCleanup({ folder, cluster, home, redis: `redis://${redisHost}:${ports}`, start }, stack.move());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#lab[Symbol.asyncDispose]();
  }
}

function withCleanup(site: Omit<SequenceSite, typeof Symbol.asyncDispose>, stack: AsyncDisposableStack): SequenceSite {
  return { ...site, [Symbol.asyncDispose]: () => stack.disposeAsync() };
}
