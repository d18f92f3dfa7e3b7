/** The environment of a sequence: a folder with a cluster.yaml, the databases, and a command runner. */
import { writeFile } from "node:fs/promises";
import { stringify } from "yaml";
import { findFreeBlock, type RunningProcess, timeouts } from "../../kit/index.ts";
import type { Model } from "../../kit/sequences/model.ts";
import { createClusterHome } from "../cluster-processes.ts";

export interface SequenceSite extends AsyncDisposable {
  /** The working folder. The workers see it at the same path. */
  readonly folder: string;
  readonly cluster: string;
  /** storm-lab's folder, as the workers see it. */
  readonly home: string;
  /** The address of Redis without a database number, or null if there is no Redis. */
  readonly redis: string | null;
  /** The input topic. By default, the input is a file. */
  readonly topic?: SequenceTopic;
  start(args: readonly string[]): RunningProcess;
}

export interface SequenceTopic {
  readonly bootstrapServers: string;
  readonly name: string;
  send(lines: readonly string[]): Promise<void>;
  /** Returns whether the consumer group has committed all records. */
  isCommitted(groupId: string): Promise<boolean>;
}

/**
 * Returns a new consumer group for each new cluster, because the topic outlives a cluster but the read position must
 * not.
 */
export function getGroupId({ name }: SequenceTopic, { removals }: Model): string {
  return `${name}-${removals}`;
}

type Settings = Readonly<Record<string, unknown>>;

/**
 * The message timeout. It is long, because a timeout caused by machine load would replay lines or lose an in-memory
 * state.
 */
const messageTimeoutSecs = Math.ceil(timeouts.reaction / 1000);

/** Port blocks stay reserved by this process, so later sequences reuse them. */
const idleBlocks: number[] = [];

/** Creates a site on this machine. `storm` contains additional storm.yaml settings. */
export async function createLocalSite(redis: string | null, storm: Settings = {}): Promise<SequenceSite> {
  const ports = idleBlocks.pop() ?? (await findFreeBlock());
  const lab = await createClusterHome();
  await writeClusterFile(lab.directory.path, { ports }, storm);
  return {
    folder: lab.directory.path,
    cluster: "classroom",
    home: lab.home,
    redis,
    start: (args) => lab.startInOwnSession(args),
    [Symbol.asyncDispose]: async () => {
      await lab[Symbol.asyncDispose]();
      idleBlocks.push(ports);
    },
  };
}

export async function writeClusterFile(folder: string, settings: Settings, storm: Settings = {}): Promise<void> {
  const file = {
    zookeeper: { servers: 1 },
    supervisors: { count: 2, slots: 2 },
    drpc: { count: 0 },
    ui: { count: 0 },
    ...settings,
    storm: {
      "topology.message.timeout.secs": messageTimeoutSecs,
      "nimbus.task.timeout.secs": 10,
      "supervisor.worker.timeout.secs": 10,
      // Idle clusters would otherwise take half of the processor time.
      "topology.sleep.spout.wait.strategy.time.ms": 150,
      "nimbus.monitor.freq.secs": 3,
      "supervisor.monitor.frequency.secs": 3,
      "worker.heartbeat.frequency.secs": 2,
      "executor.metrics.frequency.secs": 4,
      "task.refresh.poll.secs": 10,
      ...storm,
    },
  };
  await writeFile(`${folder}/cluster.yaml`, stringify(file));
}
