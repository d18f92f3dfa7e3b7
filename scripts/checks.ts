/** The checks of other tools: types, format, common faults, and promises. `npm run lint` and `npm test` run them. */
import { join } from "node:path";

export interface Check {
  readonly name: string;
  /** The arguments of node. Paths are relative to the repository. */
  readonly args: readonly string[];
}

/** This compiler is written in Go and takes a quarter of the time. The tidy tests read sources with the older one. */
const compiler = packageFile("typescript-7/bin/tsc");
const types = ["--noEmit", "--incremental", "--tsBuildInfoFile", "node_modules/.cache/types.json", "-p", "."];
const typedFolders = ["src", "provision", "labs", "test", "bench", "scripts"];

export const checks: readonly Check[] = [
  { name: "types (tsc)", args: [compiler, ...types] },
  { name: "types of the page (tsc)", args: [compiler, "--noEmit", "-p", "src/page"] },
  { name: "format and lint (biome)", args: [packageFile("@biomejs/biome/bin/biome"), "check", "--error-on-warnings"] },
  // Only the rules that need types are on. Biome has the others.
  { name: "promises (oxlint)", args: [packageFile("oxlint/bin/oxlint"), "--type-aware", ...typedFolders] },
];

function packageFile(path: string): string {
  return join("node_modules", path);
}
