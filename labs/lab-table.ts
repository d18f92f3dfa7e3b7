/** storm-lab's own labs, sorted by number. */

import { type Lab, withJava } from "storm-lab/lab";
import { fiveMinutes } from "./01-five-minutes/lab.ts";
import { wordCountInJava } from "./02-word-count/in-java.ts";
import { wordCountTraps } from "./02-word-count/lab.ts";
import { groupingsLabInJava } from "./03-groupings/in-java.ts";
import { groupingsLab } from "./03-groupings/lab.ts";
import { workersExecutorsTasksInJava } from "./04-parallelism/in-java.ts";
import { workersExecutorsTasks } from "./04-parallelism/lab.ts";
import { atLeastOnceInJava } from "./05-acking/in-java.ts";
import { atLeastOnce } from "./05-acking/lab.ts";
import { functionCallsInJava } from "./06-drpc/in-java.ts";
import { functionCalls } from "./06-drpc/lab.ts";
import { zooKeeperLabInJava } from "./07-zookeeper/in-java.ts";
import { zooKeeperLab } from "./07-zookeeper/lab.ts";
import { daemonsLab } from "./08-daemons/lab.ts";
import { zeromqPatterns } from "./09-zeromq/lab.ts";
import { simulated } from "./10-simulated/lab.ts";
import { threeHosts } from "./11-three-hosts/lab.ts";
import { boltInPythonInJava } from "./12-python/in-java.ts";
import { boltInPython } from "./12-python/lab.ts";
import { realThing } from "./13-real-thing/lab.ts";
import { exactlyOnceInJava } from "./14-exactly-once/in-java.ts";
import { exactlyOnce } from "./14-exactly-once/lab.ts";
import { ownAcker } from "./15-acker/lab.ts";
import { ownElection } from "./16-election/lab.ts";
import { ownScheduler } from "./17-scheduler/lab.ts";
import { ownGrouping } from "./18-skew/lab.ts";
import { ownSink } from "./19-sink/lab.ts";
import { lockLabInJava } from "./23-lock/in-java.ts";
import { lockLab } from "./23-lock/lab.ts";
import { pipelineLabInJava } from "./24-pipeline/in-java.ts";
import { pipelineLab } from "./24-pipeline/lab.ts";

export const labTable: readonly Lab[] = [
  fiveMinutes,
  withJava(wordCountTraps, wordCountInJava),
  withJava(groupingsLab, groupingsLabInJava),
  withJava(workersExecutorsTasks, workersExecutorsTasksInJava),
  withJava(atLeastOnce, atLeastOnceInJava),
  withJava(functionCalls, functionCallsInJava),
  withJava(zooKeeperLab, zooKeeperLabInJava),
  daemonsLab,
  zeromqPatterns,
  simulated,
  threeHosts,
  withJava(boltInPython, boltInPythonInJava),
  realThing,
  withJava(exactlyOnce, exactlyOnceInJava),
  ownAcker,
  ownElection,
  ownScheduler,
  ownGrouping,
  ownSink,
  withJava(lockLab, lockLabInJava),
  withJava(pipelineLab, pipelineLabInJava),
];

/** The labs that need no code. They are loaded from these folders, just like a teacher's own. */
export const labFolders: readonly string[] = ["20-project", "21-trending", "22-join"];

/** Further reading for a lab: a chapter in docs/book, and the file of the real implementation. */
interface LabReading {
  readonly chapter: string;
  readonly source: string;
}

/** Each lab's reading, by the name of its folder. A teacher's own lab has none. */
export const labReadings: Readonly<Record<string, LabReading>> = {
  "01-five-minutes": { chapter: "01-streams-and-topologies", source: "src/storm/topology/builder.ts" },
  "02-word-count": { chapter: "01-streams-and-topologies", source: "src/storm/executor/executor.ts" },
  "03-groupings": { chapter: "02-groupings-and-parallelism", source: "src/storm/executor/groupings.ts" },
  "04-parallelism": { chapter: "02-groupings-and-parallelism", source: "src/storm/executor/plan.ts" },
  "05-acking": { chapter: "03-acking", source: "src/storm/executor/spout-task.ts" },
  "06-drpc": { chapter: "05-drpc", source: "src/storm/drpc/drpc.ts" },
  "07-zookeeper": { chapter: "08-zookeeper", source: "src/zookeeper/server/requests/preparer.ts" },
  "08-daemons": { chapter: "07-when-a-worker-dies", source: "src/storm/supervisor/slot-state.ts" },
  "09-zeromq": { chapter: "01-streams-and-topologies", source: "src/storm/transport/zeromq/links.ts" },
  "10-simulated": { chapter: "10-zab", source: "src/zookeeper/server/quorum/quorum-peer.ts" },
  "11-three-hosts": { chapter: "07-when-a-worker-dies", source: "src/storm/nimbus/heartbeats.ts" },
  "12-python": { chapter: "01-streams-and-topologies", source: "src/storm/multilang/shell-bolt.ts" },
  "13-real-thing": { chapter: "06-scheduling", source: "src/storm/nimbus/scheduling/scheduling.ts" },
  "14-exactly-once": { chapter: "04-exactly-once", source: "src/trident/coordinator.ts" },
  "15-acker": { chapter: "03-acking", source: "src/storm/executor/acker.ts" },
  "16-election": { chapter: "09-election", source: "src/zookeeper/server/quorum/fast-leader-election.ts" },
  "17-scheduler": { chapter: "06-scheduling", source: "src/storm/scheduler/even-scheduler.ts" },
  "18-skew": { chapter: "02-groupings-and-parallelism", source: "src/storm/executor/groupings.ts" },
  "19-sink": { chapter: "04-exactly-once", source: "src/trident/state/map-state.ts" },
  "20-project": { chapter: "04-exactly-once", source: "src/storm/stateful/stateful-bolt-executor.ts" },
  "21-trending": { chapter: "04-exactly-once", source: "src/storm/stateful/windowing/event-time.ts" },
  "22-join": { chapter: "04-exactly-once", source: "src/storm/stateful/joins/join-bolt.ts" },
  "23-lock": { chapter: "08-zookeeper", source: "src/storm/cluster-state/leader-latch.ts" },
  "24-pipeline": { chapter: "04-exactly-once", source: "src/trident/state/map-state.ts" },
};
