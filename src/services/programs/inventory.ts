/** Finds out which Java and which servers a Linux machine has, with a script for any `sh`. This code is pure. */
import { type ApacheSoftware, buildJavaProbeScript, type JavaFacts, parseJavaFacts } from "../../software/index.ts";
import { buildSearchScript, type FoundProgram, parsePrograms } from "./search.ts";

export interface Inventory {
  /** The platform and architecture, such as `linux-x64`. */
  readonly system: string;
  readonly java: JavaFacts;
  readonly programs: readonly FoundProgram[];
}

const processors: Readonly<Record<string, string>> = { x86_64: "x64", aarch64: "arm64" };

/** Returns a script for `parseInventory`. `labHome` is storm-lab's folder on the machine; Java must run `software`. */
export function buildInventoryScript(labHome: string, software: readonly ApacheSoftware[]): string {
  return `${buildJavaProbeScript(software, labHome)}
echo "system $(uname -sm)"
${buildSearchScript(labHome)}`;
}

/** Returns null if the script has not run. */
export function parseInventory(text: string): Inventory | null {
  const [, kernel, processor = ""] = /^system (\S+) (\S+)$/m.exec(text) ?? [];
  if (kernel === undefined) return null;
  const system = `${kernel.toLowerCase()}-${processors[processor] ?? processor}`;
  return { system, java: parseJavaFacts(text), programs: parsePrograms(text) };
}
