/** Chooses the test files of a run, and those that share a process. Paths are relative to the repository. */
import { getTier, namedFiles } from "./tiers.ts";

/** These kinds need only Node. */
export const nodeKinds = ["tidy", "unit", "scenarios", "differential", "e2e", "contract", "sim"];
/** These kinds need more than Node. */
const furtherKinds = ["binary", "interop", "hosts", "windows", "web", "tui"];

export interface Selection {
  /** A tier (see tiers.ts), or all but `soak`. With `kinds` or `filters`, `quick` selects from all of these. */
  readonly set: "quick" | "gate" | "all";
  /** Kinds, separated by commas. Default: those of the set. */
  readonly kinds?: string | undefined;
  /** A file's path must contain one of these. One that begins with `test/` selects from every kind. */
  readonly filters: readonly string[];
}

export interface TestPlan {
  readonly files: readonly string[];
  /** The kinds that need more than Node and were asked for. The tests of the others skip themselves. */
  readonly enabledKinds: readonly string[];
  /** How many long files the quick set leaves out. */
  readonly leftOut: number;
}

/** Chooses among `allFiles`. Throws if a kind is unknown, or if the table of tiers names a missing file. */
export function planTests(allFiles: readonly string[], { set, kinds, filters }: Selection): TestPlan {
  const missing = namedFiles.filter((file) => !allFiles.includes(file));
  if (missing.length > 0) throw new Error(`scripts/test/tiers.ts names files that are missing: ${missing.join(", ")}`);
  const known = [...nodeKinds, ...furtherKinds];
  const requested = kinds?.split(",") ?? (set === "quick" ? nodeKinds : known);
  const unknown = requested.filter((kind) => !known.includes(kind));
  if (unknown.length > 0) throw new Error(`no such kind: ${unknown.join(", ")}; there are ${known.join(", ")}`);

  const reached = kinds === undefined && filters.some((filter) => filter.startsWith("test/")) ? known : requested;
  const all = allFiles.filter((file) => filters.length > 0 || getTier(file) !== "soak").sort();
  const isNamed = kinds !== undefined || filters.length > 0;
  const sets = {
    quick: all.filter((file) => isNamed || getTier(file) === "quick"),
    gate: all.filter((file) => getTier(file) === "gate"),
    all,
  };
  const files = sets[set]
    .filter((file) => reached.includes(getKind(file)))
    .filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
  const enabledKinds = furtherKinds.filter((kind) => requested.includes(kind));
  return { files, enabledKinds, leftOut: set === "quick" && !isNamed ? all.length - files.length : 0 };
}

/**
 * Returns the name of the process in which `file` runs: its own path, or that of a folder whose files share a process.
 * A process costs about a second, which is more than most quick files need.
 */
export function getJobName(file: string): string {
  // One user-code test hangs when it shares a process with other modules' tests.
  const shared = ["test/unit/storm/user-code/", "test/unit/storm/", "test/unit/", "test/sim/storm/", "test/sim/"];
  const folders = getTier(file) === "quick" ? shared : ["test/tidy/"];
  return folders.find((folder) => file.startsWith(folder)) ?? file;
}

/** Returns the folder of a test's module, such as `zookeeper` or `storm/nimbus`. Tests mirror the folders of `src`. */
export function findModuleFolder(file: string): string | undefined {
  return /^test\/\w+\/((?:(?:platform|network|storm|web|teaching)\/)?[^/]+)\//.exec(file)?.[1];
}

/** Returns the folder below test/, such as `e2e`. */
export function getKind(file: string): string {
  return file.split("/")[1] ?? "";
}
