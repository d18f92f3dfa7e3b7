/** The soaks that `npm run soak -- NAME` runs. */

interface Soak {
  readonly what: string;
  readonly kind: "sim" | "e2e" | "web" | "hosts" | "interop" | "windows" | "e2e,hosts,interop,windows,web,tui";
  /** Selects the test files. */
  readonly tests: string;
  /** How many seeds or minutes. */
  readonly measure: string;
  readonly env: Readonly<Record<string, string>>;
}

function createSeedSoak(what: string, tests: string, seeds: number): Soak {
  return { what, kind: "sim", tests, measure: `seeds 1 to ${seeds}`, env: { STORM_LAB_SEEDS: String(seeds) } };
}

export const soaks: Readonly<Record<string, Soak>> = {
  combinations: {
    what: "the journeys of the slow tests on their other targets, and in the other programming language",
    kind: "e2e,hosts,interop,windows,web,tui",
    tests: ".test.ts",
    measure: "every file and case",
    env: { STORM_LAB_SOAK: "1" },
  },
  "word-count-kills": createSeedSoak(
    "a tracked word count whose workers are killed",
    "sim/storm/executor/word-count",
    1000,
  ),
  threads: createSeedSoak("a worker whose threads stall and die", "sim/storm/worker/threads", 300),
  "zookeeper-seeds": createSeedSoak(
    "ensembles of three and five under crashes, power cuts, pauses, partitions and bad networks",
    "sim/zookeeper/ensemble-seeds",
    2000,
  ),
  "cluster-seeds": createSeedSoak(
    "clusters of 3 to 1000 nodes under crashes, pauses, partitions, ended sessions and wrong clocks",
    "sim/teaching/simulation/cluster-seeds",
    1000,
  ),
  decoders: createSeedSoak(
    "every decoder, given mutated, truncated, concatenated and random messages",
    "sim/platform/wire",
    2000,
  ),
  "drpc-calls": {
    what: "calls at two real DRPC servers that are killed in turn, every answer checked",
    kind: "e2e",
    tests: "e2e/drpc-calls",
    measure: "1000000 calls",
    env: { STORM_LAB_DRPC_CALLS: "1000000" },
  },
  "class-seeds": createSeedSoak(
    "terms of two small classes, with resets, stale copies, interrupted gradings and a hostile classmate",
    "sim/teaching/classroom/term",
    100,
  ),
  "class-term": {
    what: "two classes of 60 students who share the computers for eight lessons",
    kind: "sim",
    tests: "sim/teaching/classroom/term",
    measure: "one term for each seed",
    env: { STORM_LAB_FULL_TERM: "1" },
  },
  "drpc-seeds": createSeedSoak(
    "a DRPC server, its clients and its topologies, killed all the time",
    "sim/storm/drpc/calls-seeds",
    500,
  ),
  "drpc-topology-seeds": createSeedSoak(
    "a DRPC topology on three workers with two servers, all of them killed",
    "sim/storm/drpc/topology-seeds",
    1000,
  ),
  "zookeeper-leader-kill": {
    what: "three real servers whose leader is killed again and again under eight writers",
    kind: "e2e",
    tests: "e2e/zookeeper-leader-kill",
    measure: "60 seconds",
    env: { STORM_LAB_KILL_SECONDS: "60" },
  },
  "page-crowd": {
    what: "the web page with 200 supervisors and 100 topologies whose workers die, no frame above 100 ms",
    kind: "web",
    tests: "web/crowd",
    measure: "20 rounds",
    env: { STORM_LAB_CROWD_ROUNDS: "20", STORM_LAB_CROWD_FRAME_MS: "100" },
  },
  playground: {
    what: "the playground in Chromium compared with storm-lab simulate, the same timeline for each seed",
    kind: "web",
    tests: "web/playground",
    measure: "seeds 1 to 50",
    env: { STORM_LAB_SEEDS: "50" },
  },
  "playground-acts": createSeedSoak(
    "faults injected by hand, then reproduced by their command",
    "sim/teaching/simulation/playground",
    100,
  ),
  "cluster-kills": {
    what: "a tracked word count on a cluster where all parts are killed, one at a time and in pairs",
    kind: "e2e",
    tests: "e2e/cluster-kills",
    measure: "600 seconds",
    env: { STORM_LAB_CLUSTER_KILL_SECONDS: "600" },
  },
  "java-kills": {
    what: "a tracked word count in Java whose workers, supervisors and nimbus are killed, one at a time and in pairs",
    kind: "interop",
    tests: "interop/engines/java-kills",
    measure: "600 seconds",
    env: { STORM_LAB_CLUSTER_KILL_SECONDS: "600" },
  },
  check: {
    what: "storm-lab check on mistakes that a program has planted in ten correct topologies, compared with --exhaustive",
    kind: "e2e",
    tests: "e2e/check-mutants",
    measure: "300 mutants",
    env: { STORM_LAB_MUTANTS: "300" },
  },
  "check-corpus": {
    what: "storm-lab check on each TypeScript topology of the corpus; check-java has the others",
    kind: "e2e",
    tests: "e2e/check-corpus",
    measure: "1000 seeds for each correct one, 200 for each wrong one",
    env: { STORM_LAB_SEEDS: "1000" },
  },
  "check-java": {
    what: "storm-lab check on each Java topology of the corpus, in warm and in new processes, with the same verdicts",
    kind: "interop",
    tests: "interop/check/java-corpus",
    measure: "all of test/corpus/java, or the files that match STORM_LAB_CORPUS",
    env: { STORM_LAB_WHOLE_CORPUS: "1" },
  },
  hostile: {
    what: "unknown clients on every port of a cluster, while words are counted and functions are called",
    kind: "e2e",
    tests: "e2e/hostile-ports",
    measure: "600 seconds",
    env: { STORM_LAB_HOSTILE_SECONDS: "600" },
  },
  "trident-seeds": createSeedSoak(
    "words counted through Trident while workers and the database are killed, with spouts of both kinds",
    "sim/trident",
    2000,
  ),
  "trident-kills": {
    what: "words counted through Trident into rows and a changelog in SQLite, on a cluster where all parts are killed",
    kind: "e2e",
    tests: "e2e/trident-kills",
    measure: "600 seconds",
    env: { STORM_LAB_TRIDENT_KILL_SECONDS: "600" },
  },
  "trident-redis-kills": {
    what: "the same into Redis, which is killed as well",
    kind: "interop",
    tests: "interop/trident",
    measure: "600 seconds",
    env: { STORM_LAB_TRIDENT_KILL_SECONDS: "600" },
  },
  "event-time-kills": {
    what: "windows, sessions and joins in event time, through kills of all parts of a cluster, rebalances and savepoints",
    kind: "e2e",
    tests: "e2e/event-time-kills",
    measure: "270 seconds, and the rest of the last round",
    env: { STORM_LAB_EVENT_TIME_SECONDS: "270" },
  },
  pipeline: {
    what: "Kafka, Trident and Redis, while workers, the broker and Redis are killed",
    kind: "interop",
    tests: "interop/kafka/pipeline",
    measure: "10 rounds of three kills",
    env: { STORM_LAB_PIPELINE_ROUNDS: "10" },
  },
  "changelog-seeds": createSeedSoak(
    "Trident and stateful bolts with changelogs and chunks, while workers and the database are killed",
    "sim/storm/stateful/changelog",
    500,
  ),
  "many-keys": {
    what: "a million words counted into a changelog in SQLite, through five kill -9 and another number of tasks",
    kind: "e2e",
    tests: "e2e/many-keys",
    measure: "1000000 keys",
    env: { STORM_LAB_KEYS: "1000000" },
  },
  "many-keys-redis": {
    what: "the same into a real Redis",
    kind: "interop",
    tests: "interop/databases/many-keys",
    measure: "1000000 keys",
    env: { STORM_LAB_KEYS: "1000000" },
  },
  savepoints: {
    what: "savepoints of a million keys, from each kind of state into another, with a progress line and in bounded memory",
    kind: "e2e",
    tests: "e2e/savepoints",
    measure: "1000000 keys",
    env: { STORM_LAB_KEYS: "1000000" },
  },
  differential: {
    what: "generated topologies on storm-lab and on Apache Storm: acks and groupings, windows and joins, Trident",
    kind: "interop",
    tests: "interop/differential",
    measure: "seeds 1 to 667 of each of the three suites, and 1 to 500 through the bridge",
    env: { STORM_LAB_SEEDS: "667" },
  },
  "differential-bridge": {
    what: "generated topologies in TypeScript on storm-lab and on Apache Storm, with two workers",
    kind: "interop",
    tests: "interop/differential/bridge",
    measure: "seeds 1 to 500",
    env: { STORM_LAB_SEEDS: "500" },
  },
  "java-labs": {
    what: "the labs in Java except labs 16 and 17, from a bundle, with a Maven that reaches no repository",
    kind: "interop",
    tests: "interop/labs/java-classroom",
    measure: "every step",
    env: { STORM_LAB_EVERY_STEP: "1" },
  },
  "slow-labs": {
    what: "labs in Java give no wrong verdict while the cluster and the lab share a quarter of a core",
    kind: "interop",
    tests: "interop/labs/slow-machine",
    measure: `every step of labs ${process.env.STORM_LAB_CASES ?? "five-minutes,word-count,drpc"}`,
    env: { STORM_LAB_CASES: process.env.STORM_LAB_CASES ?? "five-minutes,word-count,drpc" },
  },
  "lab-targets": {
    what: "lab verify of each lab with a cluster: here, in containers and on hosts; labs 1, 2 and 6 on Apache Storm",
    kind: "hosts",
    tests: "hosts/lab-targets-soak",
    measure: process.env.STORM_LAB_CASES ?? "both languages",
    env: { STORM_LAB_CASES: process.env.STORM_LAB_CASES ?? "" },
  },
  "shared-server": {
    what: "a class on one server: up and lab 2 for everyone at once, labs 7 and 16 for four, and private ports",
    kind: "hosts",
    tests: "hosts/shared-server/class",
    measure: "16 accounts",
    env: { STORM_LAB_STUDENTS: "16" },
  },
  "windows-tests": {
    what: "npm test under Wine, and the gate's files that need only Node",
    kind: "windows",
    tests: "windows/clone",
    measure: "every file",
    env: { STORM_LAB_EVERY_FILE: "1" },
  },
  "second-day": {
    what: "two word counts on hosts: reboots, new addresses, full disks, pauses, an empty node1",
    kind: "hosts",
    tests: "hosts/second-day-soak",
    measure: "seeds 1 to 3, pauses of 180 seconds",
    env: { STORM_LAB_SEEDS: "3", STORM_LAB_PAUSE_SECONDS: "180" },
  },
  progress: createSeedSoak(
    "totals and windows after each of eight random operations and edits",
    "sim/storm/submit/progress-seeds",
    300,
  ),
  sequences: {
    what: "the total after each of ten random commands, on processes, in containers, through Apache Storm and from Kafka",
    kind: "interop",
    tests: "interop/engines/sequences",
    measure: process.env.STORM_LAB_SEQUENCES ?? "seeds 1 to 240",
    env: { STORM_LAB_SEEDS: "240" },
  },
  "apache-labs": {
    what: "the engine contract and the solutions of the labs on Apache Storm, in both languages",
    kind: "interop",
    tests: "interop/engines/apache-storm",
    measure: "every solution that needs only Storm",
    env: { STORM_LAB_EVERY_LAB: "1" },
  },
  "pinned-packages": {
    what: "storm-lab and micromamba unpack the same files from conda's packages",
    kind: "interop",
    tests: "interop/software/conda-packages",
    measure: "every pinned package",
    env: { STORM_LAB_EVERY_PACKAGE: "1" },
  },
  outgrow: {
    what: "three word counts on three hosts move to Apache Storm and Redis, lose workers and a host there, and come back",
    kind: "interop",
    tests: "interop/engines/outgrow",
    measure: "kill -9 at each step of both migrations",
    env: { STORM_LAB_EVERY_STEP: "1" },
  },
  "hosts-outages": {
    what: "a tracked word count on three hosts: an unplugged cable, a host switched off and on, another version",
    kind: "hosts",
    tests: "hosts/ssh-outages",
    measure: "60 seconds without the cable",
    env: { STORM_LAB_CUT_SECONDS: "60" },
  },
};
