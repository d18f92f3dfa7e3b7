/** Where a sequence runs: a folder with a cluster.yaml, the databases, and a way to type commands. */
import { writeFile } from "node:fs/promises";
import { stringify } from "yaml";
import { findFreeBlock, type RunningProcess, timeouts } from "../../kit/index.ts";
import type { Model } from "../../kit/sequences/model.ts";
import { createClusterHome } from "../cluster-processes.ts";

export interface SequenceSite extends AsyncDisposable {
  /** The workers see it under the same path. */
  readonly folder: string;
  readonly cluster: string;
  /** storm-lab's folder, as the workers see it. */
  readonly home: string;
  /** An address without the database's number. Null: there is no Redis. */
  readonly redis: string | null;
  /** Default: the input is a file. */
  readonly topic?: SequenceTopic;
  start(args: readonly string[]): RunningProcess;
}

export interface SequenceTopic {
  readonly bootstrapServers: string;
  readonly name: string;
  send(lines: readonly string[]): Promise<void>;
  /** True means that the group has committed all records. */
  isCommitted(groupId: string): Promise<boolean>;
}

/** The topic outlives the cluster, as the file does. The position must not, so each new cluster gets a new group. */
export function getGroupId({ name }: SequenceTopic, { removals }: Model): string {
  return `${name}-${removals}`;
}

type Settings = Readonly<Record<string, unknown>>;

/**
 * Many clusters share the machine. A timeout that ran out for that reason alone would replay lines,
 * or end a state in memory.
 */
const messageTimeoutSecs = Math.ceil(timeouts.reaction / 1000);

/** A block stays with this process, so the next sequence takes it again. */
const idleBlocks: number[] = [];

/** `storm`: further keys of storm.yaml. */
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
      // The daemons stretch these two by the timeout factor.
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
