/**
 * Defines how often each test file runs. A name is a path below test/ without `.test.ts`. A new file needs no entry:
 * the last rows match by test kind, and an unmatched file is in the tier `rotation`.
 */

/**
 * - `quick`: in `npm test`, and so in all of the following.
 * - `gate`: in `.ci/run`.
 * - `full`: in each `npm run ci:full`.
 * - `rotation`: in `npm run ci:full` when its turn comes.
 * - `release`: only in `npm run ci:release`.
 */
export type Tier = "quick" | "gate" | "full" | "rotation" | "release";

type Pattern = string | RegExp;

/** The first row with a matching pattern decides. */
const tiers: readonly (readonly [Tier, readonly Pattern[]])[] = [
  ["quick", inFolder("e2e", "cli conf-value first-error local-conf run-program")],
  [
    "quick",
    inFolder("contract/runtime", "databases file-system links lost-reader net old-redis processes requests timers"),
  ],
  ["quick", inFolder("contract/storm/transport", "inprocess rings simulated-links zeromq-tcp")],
  ["quick", ["contract/zookeeper/standalone"]],

  // One short real run of each kind that needs more than Node, and the wizard's whole path.
  ["gate", inFolder("interop", "client/java-project engines/apache-up")],
  ["gate", [...inFolder("hosts", "containers-cluster ssh-cluster"), /^hosts\/wizard-to-labs$/]],
  ["gate", ["windows/first-day", "windows/executable", "web/page", "binary/single-file", "tui/dashboard"]],
  // These need only Node, but are too slow for `npm test`.
  ["gate", [/^tidy\//, "scenarios/teaching/scenarios/golden-runs", "differential/windows/model"]],
  ["gate", inFolder("unit/trident", "changelog event-time-properties kafka window-store windows")],
  ["gate", [...inFolder("unit/trident", "kafka-pace watermark"), "sim/trident/ordered-partitions"]],
  ["gate", inFolder("unit/storm", "flux/read-flux savepoint/file scheduler/resource-aware-scheduler")],
  ["gate", inFolder("unit", "kit/sequences labs/word-count-run storm/stateful/checkpointed-states")],
  ["gate", ["unit/web/logviewer/compressed-logs", "unit/scripts/tally", "unit/scripts/launcher", "e2e/run-job"]],
  ["gate", inFolder("sim", "trident/files platform/wire/hostile-decoders provision/zookeeper-purge")],
  ["gate", ["sim/connectors/sink-pace"]],
  ["gate", inFolder("sim/storm", "multilang/shell-bolt shutdown/every-step transport/link-faults")],
  ["gate", inFolder("sim/storm/worker", "cluster-worker threads")],
  ["gate", inFolder("sim/teaching/simulation", "full-disk recovery stepping")],
  ["gate", inFolder("e2e", "code-cache component-command dev docs-site drpc-daemon init-home launcher licences")],
  ["gate", ["e2e/jdk-download"]],
  ["gate", inFolder("e2e", "local-windows log-cleaner multilang-resources new-project path-command reaper roles")],
  ["gate", inFolder("e2e", "simulate-step submit-jar submit-to-apache worker-processes zookeeper-admin-hostile")],

  // Tests of access control, lost states and the full wizard run in every `ci:full`.
  ["full", [/^(e2e|hosts|interop)\/.*(access|allow-list|lost-state|state-loss)/]],
  ["full", ["e2e/cluster-identity", "e2e/state-identity", "hosts/two-users", "hosts/ssh-login", "hosts/ssh-services"]],
  ["full", ["hosts/own-servers", ...inFolder("interop/services", "own-servers users-data"), "e2e/made-up-service"]],
  ["full", [/^hosts\/wizard-to-labs-java$/, "interop/storm/java/local-mode"]],
  // One file for each other main behaviour. First migration, outages and kills.
  ["full", ["interop/engines/migrate-states", "hosts/ssh-outages", "e2e/cluster-kills", "interop/kafka/pipeline"]],
  // Labs, classes and `check`.
  [
    "full",
    [
      "interop/check/java-corpus",
      ...inFolder("interop/labs", "java-forms java-homework"),
      ...inFolder("e2e", "part-labs class check-command"),
    ],
  ],
  // Local runs, the diagnosis and the daemons.
  ["full", ["web/one-diagnosis", "sim/storm/health/healthy-cluster"]],
  ["full", inFolder("e2e", "local-word-count doctor-topologies nimbus ui-daemon drpc-calls zookeeper-leader-kill")],

  ["rotation", inFolder("sim/teaching/simulation", "cluster-seeds planted-bugs playground")],
  ["rotation", inFolder("sim/zookeeper", "ensemble-seeds planted-bugs")],
  ["rotation", inFolder("sim", "trident/exactly-once trident/event-time connectors/file-spout")],
  ["rotation", inFolder("sim/storm", "drpc/topology-seeds drpc/calls-seeds cluster-state/leader-latch")],
  ["rotation", inFolder("sim/storm/stateful", "checkpoints changelog")],
  ["rotation", inFolder("contract", "zookeeper/ensemble storm/transport/zeromq-ipc services/unpack-debs")],
  ["rotation", ["scenarios/teaching/scenarios/exercises"]],

  // These begin on machines without Java, and take minutes to install everything.
  ["release", ["hosts/java-student", "hosts/missing-programs", "interop/software/conda-packages"]],
  // These repeat other tests on a different platform.
  [
    "release",
    [/^(binary|windows)\//, "hosts/podman", "hosts/containers-earlier-version", "interop/engines/older-storm"],
  ],

  ["gate", [/^contract\//]],
  ["quick", [/^(unit|sim|scenarios|differential)\//]],
];

/** The files that the table lists explicitly. Each must exist. */
export const namedFiles: readonly string[] = tiers.flatMap(([, patterns]) =>
  patterns.filter((pattern) => typeof pattern === "string").map((name) => `test/${name}.test.ts`),
);

/** `file` is relative to the repository, such as `test/e2e/cli.test.ts`. */
export function getTier(file: string): Tier {
  const name = file.replace(/^test\/|\.test\.ts$/g, "");
  const matches = (pattern: Pattern) => (typeof pattern === "string" ? pattern === name : pattern.test(name));
  return tiers.find(([, patterns]) => patterns.some(matches))?.[0] ?? "rotation";
}

/** `names` are separated by spaces. */
function inFolder(folder: string, names: string): string[] {
  return names.split(" ").map((name) => `${folder}/${name}`);
}
