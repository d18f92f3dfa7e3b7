/** All labs, sorted by number. */
import { ownAcker } from "./acker/lab.ts";
import { atLeastOnce } from "./acking/lab.ts";
import { daemonsLab } from "./daemons/lab.ts";
import { functionCallsInJava } from "./drpc/in-java.ts";
import { functionCalls } from "./drpc/lab.ts";
import { ownElection } from "./election/lab.ts";
import { type Lab, withJava } from "./engine/index.ts";
import { exactlyOnce } from "./exactly-once/lab.ts";
import { fiveMinutes } from "./five-minutes/lab.ts";
import { groupingsLab } from "./groupings/lab.ts";
import { workersExecutorsTasks } from "./parallelism/lab.ts";
import { boltInPython } from "./python/lab.ts";
import { realThing } from "./real-thing/lab.ts";
import { ownScheduler } from "./scheduler/lab.ts";
import { simulated } from "./simulated/lab.ts";
import { ownSink } from "./sink/lab.ts";
import { ownGrouping } from "./skew/lab.ts";
import { threeHosts } from "./three-hosts/lab.ts";
import { wordCountInJava } from "./word-count/in-java.ts";
import { wordCountTraps } from "./word-count/lab.ts";
import { zeromqPatterns } from "./zeromq/lab.ts";
import { zooKeeperLab } from "./zookeeper/lab.ts";

export const labTable: readonly Lab[] = [
  fiveMinutes,
  withJava(wordCountTraps, wordCountInJava),
  groupingsLab,
  workersExecutorsTasks,
  atLeastOnce,
  withJava(functionCalls, functionCallsInJava),
  zooKeeperLab,
  daemonsLab,
  zeromqPatterns,
  simulated,
  threeHosts,
  boltInPython,
  realThing,
  exactlyOnce,
  ownAcker,
  ownElection,
  ownScheduler,
  ownGrouping,
  ownSink,
];
