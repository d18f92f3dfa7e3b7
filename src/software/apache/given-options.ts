/** Reads the options that the user gives to Java, so that ours never contradict them. This code is pure. */

export type Environment = Readonly<Record<string, string | undefined>>;

export const serialCollector = "-XX:+UseSerialGC";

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

/** Returns `ours`, without the serial collector if the user configures one. Java refuses to start with two. */
export function preferGivenCollector(
  ours: readonly string[],
  env: Environment,
  ofCommand: readonly string[] = [],
): string[] {
  return ours.filter((option) => option !== serialCollector || !hasCollectorOption(env, ofCommand));
}

/** Returns the heap limit of the last option such as `-Xmx1g`, in MB, or NaN if there is none. */
export function readHeapMb(options: readonly string[]): number {
  const limits = options.map((option) => /^(?:-xmx|-xx:maxheapsize=)(\d+)([kmgt]?)$/.exec(option.toLowerCase()));
  const [, size, unit = ""] = limits.findLast((limit) => limit !== null) ?? [];
  return Number(size) * 1024 ** (["", "k", "m", "g", "t"].indexOf(unit) - 2);
}
