/** Says which test files run in `npm test`, in the gate, and only in `npm run ci:full`. Paths are relative to the repository. */

/** The fastest kinds run first, so that simple faults show early. Tests of e2e wait a lot, and those behind them compute meanwhile. */
const nodeKinds = ["tidy", "unit", "scenarios", "differential", "e2e", "contract", "sim"];
/** These kinds need more than Node. Those with the longest files run first. */
const furtherKinds = ["binary", "interop", "hosts", "windows", "web", "tui"];

/** `npm test` leaves these out, although they need only Node. The longest come first, because they would run alone at the end. */
const longFiles: readonly string[] = [
  ...toTestPaths("e2e", ["labs", "install", "cluster-commands", "quickstart", "local-processes", "cluster-kills"]),
  ...toTestPaths("e2e", [
    "homework",
    "check-corpus",
    "check-kafka",
    "check-mutants",
    "check-processes",
    "topologies-page",
    "sequences",
  ]),
  ...toTestPaths("e2e", [
    "class-plays",
    "cluster-identity",
    "lost-code",
    "hosts-cluster",
    "cluster-upgrade",
    "doctor",
    "hangs",
    "drpc-labs",
  ]),
  ...toTestPaths("e2e", [
    "local-bad-input",
    "bundle",
    "ensemble-command",
    "trident-kills",
    "event-time-kills",
    "check-event-time",
    "many-keys",
    "savepoints",
    "savepoints-memory",
    "state-identity",
    "simulate",
    "hostile-ports",
  ]),
  ...toTestPaths("e2e", ["completion", "stateful-bolts", "submitting-program", "local-word-count", "ui-daemon"]),
  ...toTestPaths("sim", [
    "teaching/simulation/cluster-seeds",
    "zookeeper/ensemble-seeds",
    "teaching/simulation/planted-bugs",
  ]),
  ...toTestPaths("sim", [
    "storm/drpc/topology-seeds",
    "extensions/trident/exactly-once",
    "extensions/trident/event-time",
    "storm/stateful/checkpoints",
    "storm/stateful/changelog",
  ]),
  ...toTestPaths("e2e", ["nimbus", "zk-command", "doctor-topologies", "local-terminal", "topology-commands"]),
  ...toTestPaths("e2e", [
    "local-user-code-errors",
    "yaml-topology",
    "logs-command",
    "migrate",
    "metrics",
    "drpc-calls",
  ]),
  ...toTestPaths("e2e", ["zookeeper-server", "zookeeper-leader-kill", "class", "part-labs", "doctor-files"]),
  ...toTestPaths("sim", ["teaching/simulation/playground", "storm/drpc/calls-seeds", "zookeeper/planted-bugs"]),
  ...toTestPaths("contract", ["zookeeper/ensemble", "storm/transport/zeromq-ipc"]),
  ...toTestPaths("scenarios", ["teaching/scenarios/exercises"]),
  ...toTestPaths("sim", ["extensions/connectors/file-spout", "storm/cluster-state/leader-latch"]),
  ...toTestPaths("e2e", [
    "check-command",
    "worker-memory",
    "api-reference",
    "package",
    "fresh-submit",
    "state-loss",
    "blobs-in-workers",
    "dev-cluster",
    "results",
    "without-proc",
  ]),
  ...toTestPaths("e2e", [
    "zookeeper-hostile",
    "unnamed-targets",
    "threads",
    "zookeeper-troubles",
    "jump-host",
    "doctor-multilang",
  ]),
];

/** One short real run of each kind that needs more than Node. The longest come first. */
const gateFiles: Readonly<Record<string, string>> = {
  Java: "test/interop/client/java-project.test.ts",
  "Apache's programs": "test/interop/engines/apache-up.test.ts",
  containers: "test/hosts/containers-cluster.test.ts",
  hosts: "test/hosts/ssh-cluster.test.ts",
  Windows: "test/windows/first-day.test.ts",
  browser: "test/web/page.test.ts",
  executable: "test/binary/single-file.test.ts",
  terminal: "test/tui/dashboard.test.ts",
};

/** These kinds repeat on another platform what the others have shown. Only their files of the gate belong to `ci:full`. */
const platformKinds = ["binary", "windows"];
/** These files repeat the tests of Docker with Podman, and some of Apache Storm with an older version. */
const platformFiles = ["test/hosts/podman.test.ts", "test/interop/engines/older-storm.test.ts"];

/** These tests start runs of Node's test runner, which cannot run in one process with them. */
const aloneFiles = ["test/unit/scripts/tally.test.ts"];

export interface Selection {
  /** `quick` is what `npm test` runs, and `all` is all but `platforms`. `kinds` and `filters` also reach the long files. */
  readonly set: "quick" | "long" | "gate" | "all" | "platforms";
  /** Kinds, separated by commas. Default: those of the set. */
  readonly kinds?: string | undefined;
  /** A file's path must contain one of these. One that begins with `test/` reaches every kind. */
  readonly filters: readonly string[];
}

export interface TestPlan {
  /** In the order in which they start. */
  readonly files: readonly string[];
  /** The kinds that need more than Node and were asked for. The tests of the others skip themselves. */
  readonly enabledKinds: readonly string[];
  /** How many long files the quick set leaves out. */
  readonly leftOut: number;
}

/** Chooses among `allFiles`. Throws if a kind is unknown, or if a file of the tables above is missing. */
export function planTests(allFiles: readonly string[], { set, kinds, filters }: Selection): TestPlan {
  const missing = [...longFiles, ...platformFiles, ...Object.values(gateFiles)].filter(
    (file) => !allFiles.includes(file),
  );
  if (missing.length > 0) throw new Error(`scripts/test-plan.ts names files that are missing: ${missing.join(", ")}`);
  const known = [...nodeKinds, ...furtherKinds];
  const requested = kinds?.split(",") ?? (set === "quick" || set === "long" ? nodeKinds : known);
  const unknown = requested.filter((kind) => !known.includes(kind));
  if (unknown.length > 0) throw new Error(`no such kind: ${unknown.join(", ")}; there are ${known.join(", ")}`);

  const reached = kinds === undefined && filters.some((filter) => filter.startsWith("test/")) ? known : requested;
  const byKind = known.flatMap((kind) => allFiles.filter((file) => getKind(file) === kind).sort());
  const isNamed = kinds !== undefined || filters.length > 0;
  const sets = {
    quick: isNamed ? byKind : byKind.filter((file) => !longFiles.includes(file)),
    long: longFiles,
    gate: Object.values(gateFiles),
    all: [...new Set([...longFiles, ...byKind])].filter((file) => !isRepetition(file)),
    platforms: byKind.filter(isRepetition),
  };
  const files = sets[set]
    .filter((file) => reached.includes(getKind(file)))
    .filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
  const enabledKinds = furtherKinds.filter((kind) => requested.includes(kind));
  return { files, enabledKinds, leftOut: set === "quick" && !isNamed ? longFiles.length : 0 };
}

/** A group is one process. The tidy tests share one. So do a module's quick unit tests, and its simulations. */
export function groupFiles(files: readonly string[]): string[][] {
  const findGroup = (file: string) => {
    if (getKind(file) === "tidy") return "tidy";
    const isShared = ["unit", "sim"].includes(getKind(file)) && !aloneFiles.includes(file) && !longFiles.includes(file);
    return isShared ? `${getKind(file)}/${findModuleFolder(file)}` : file;
  };
  return [...Map.groupBy(files, findGroup).values()];
}

/** Returns the folder of a test's module, such as `zookeeper` or `storm/nimbus`. Tests mirror the folders of `src`. */
export function findModuleFolder(file: string): string | undefined {
  return /^test\/\w+\/((?:(?:platform|network|storm|extensions|web|teaching)\/)?[^/]+)\//.exec(file)?.[1];
}

/** A Java cluster's timeouts run out when three clusters start their workers on two cores. */
export function startsJavaClusters(file: string): boolean {
  return (
    /^test\/interop\/(differential|engines|kafka|labs|multilang|nimbus|services)\//.test(file) ||
    /^test\/windows\/(word-count|npm-test|kafka|java-labs)/.test(file)
  );
}

function isRepetition(file: string): boolean {
  if (platformFiles.includes(file)) return true;
  return platformKinds.includes(getKind(file)) && !Object.values(gateFiles).includes(file);
}

function getKind(file: string): string {
  return file.split("/")[1] ?? "";
}

function toTestPaths(folder: string, names: readonly string[]): string[] {
  return names.map((name) => `test/${folder}/${name}.test.ts`);
}
