/** Reads the options that the user gives to Java, so that ours never contradict them. This code is pure. */

export type Environment = Readonly<Record<string, string | undefined>>;

export const serialCollector = "-XX:+UseSerialGC";
/** By default, Java fills a heap of 1/64 of the machine's memory before it collects garbage. */
export const smallFirstHeap = "-Xms24m";

/** Matches a JVM option for the garbage collector or heap generations, or an options file that may contain one. */
const collectorOption =
  /^(-Xm[sn]|-Xgc|@|-XX:(Flags|VMOptionsFile)=|-XX:[+-]?(Use\w+GC$|G1|MaxGC|AggressiveHeap|InitialRAM|\w*(Heap|New|Old)(Size|Ratio)))/;

/** Returns the user's options in the order in which Java reads them. */
export function listGivenOptions(env: Environment, ofCommand: readonly string[]): string[] {
  const read = (name: string) => env[name]?.match(/[^\s"']+/g) ?? [];
  return [...read("JAVA_TOOL_OPTIONS"), ...read("JDK_JAVA_OPTIONS"), ...ofCommand, ...read("_JAVA_OPTIONS")];
}

export function hasCollectorOption(env: Environment, ofCommand: readonly string[]): boolean {
  return listGivenOptions(env, ofCommand).some((option) => collectorOption.test(option));
}

/**
 * Returns `ours`, without the serial collector and the initial heap if the user configures these. Java refuses to start
 * with two collectors, or with a heap above its limit.
 */
export function omitConflictingOptions(
  ours: readonly string[],
  env: Environment,
  ofCommand: readonly string[] = [],
): string[] {
  const hasLimit = readHeapMb(listGivenOptions(env, ofCommand)) > 0;
  const isGiven = hasCollectorOption(env, ofCommand);
  return ours.filter(
    (option) => !(isGiven && option === serialCollector) && !((isGiven || hasLimit) && option === smallFirstHeap),
  );
}

/** Returns the heap limit of the last option such as `-Xmx1g`, in MB, or NaN if there is none. */
export function readHeapMb(options: readonly string[]): number {
  const limits = options.map((option) => /^(?:-xmx|-xx:maxheapsize=)(\d+)([kmgt]?)$/.exec(option.toLowerCase()));
  const [, size, unit = ""] = limits.findLast((limit) => limit !== null) ?? [];
  return Number(size) * 1024 ** (["", "k", "m", "g", "t"].indexOf(unit) - 2);
}
