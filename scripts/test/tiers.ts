/**
 * Defines how often each test file runs. A name is a path below test/ without `.test.ts`. A new file needs no entry:
 * the last rows match by test kind, and an unmatched file is in the tier `long`.
 */

/**
 * - `quick`: in `npm test`, and so in all of the following.
 * - `gate`: in `.ci/run`.
 * - `long`: only in `npm run test:all`.
 * - `soak`: only in a soak, or when it is named. Such a file repeats a journey that another one has.
 */
export type Tier = "quick" | "gate" | "long" | "soak";

type Pattern = string | RegExp;

/** The first row with a matching pattern decides. */
const tiers: readonly (readonly [Tier, readonly Pattern[]])[] = [
  ["soak", [/-soak$/]],
  ["quick", inFolder("e2e", "cli conf-value first-error local-conf run-program")],
  [
    "quick",
    inFolder(
      "contract/runtime",
      "accounts databases file-system links lost-reader net old-redis processes requests timers",
    ),
  ],
  ["quick", inFolder("contract/storm/transport", "inprocess rings simulated-links zeromq-tcp")],
  ["quick", ["contract/zookeeper/standalone"]],

  // One short real run of each kind that needs more than Node, and the wizard's whole path.
  ["gate", inFolder("interop", "client/java-project labs/copied-labs zookeeper/shell")],
  ["gate", inFolder("hosts", "two-users wizard-to-labs wizard-to-labs-containers")],
  ["gate", ["windows/first-day", "web/live-page", "binary/single-file", "tui/dashboard-lab"]],
  // These need only Node, but are too slow for `npm test`.
  ["gate", [/^tidy\//, "differential/windows/model"]],
  ["gate", inFolder("unit/trident", "changelog kafka window-store windows")],
  ["gate", [...inFolder("unit/trident", "kafka-pace watermark"), "sim/trident/ordered-partitions"]],
  ["gate", inFolder("unit/storm", "flux/read-flux savepoint/file")],
  ["gate", inFolder("unit", "labs/word-count-run storm/stateful/checkpointed-states")],
  ["gate", ["unit/web/logviewer/compressed-logs", "unit/scripts/tally", "unit/scripts/launcher", "e2e/run-job"]],
  ["gate", inFolder("sim", "trident/files platform/wire/hostile-decoders provision/zookeeper-purge")],
  ["gate", ["sim/connectors/sink-pace", "sim/storm/submit/progress-seeds"]],
  ["gate", inFolder("sim/storm", "multilang/shell-bolt transport/link-faults")],
  ["gate", inFolder("sim/storm/worker", "cluster-worker threads")],
  ["gate", inFolder("sim/teaching/simulation", "full-disk stepping")],
  ["gate", inFolder("e2e", "code-cache component-command dev docs-site drpc-daemon init-home launcher licences")],
  ["gate", ["e2e/jdk-download"]],
  ["gate", inFolder("e2e", "local-windows log-cleaner multilang-resources new-project path-command reaper roles")],
  ["gate", inFolder("e2e", "simulate-step submit-jar submit-to-apache zookeeper-admin-hostile")],

  // These are too slow for the default tier of their kind.
  ["long", inFolder("sim/storm", "health/healthy-cluster shutdown/every-step")],
  ["long", inFolder("sim/teaching/simulation", "cluster-seeds planted-bugs playground recovery")],
  ["long", inFolder("sim/zookeeper", "ensemble-seeds planted-bugs")],
  ["long", inFolder("sim", "trident/exactly-once trident/event-time connectors/file-spout")],
  ["long", inFolder("sim/storm", "drpc/topology-seeds drpc/calls-seeds cluster-state/leader-latch")],
  ["long", inFolder("sim/storm/stateful", "checkpoints changelog")],
  ["long", inFolder("contract", "zookeeper/ensemble storm/transport/zeromq-ipc services/unpack-debs")],
  ["long", inFolder("scenarios/teaching/scenarios", "exercises golden-runs")],
  ["long", inFolder("unit", "kit/sequences trident/event-time-properties storm/scheduler/resource-aware-scheduler")],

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
  return tiers.find(([, patterns]) => patterns.some(matches))?.[0] ?? "long";
}

/** `names` are separated by spaces. */
function inFolder(folder: string, names: string): string[] {
  return names.split(" ").map((name) => `${folder}/${name}`);
}
