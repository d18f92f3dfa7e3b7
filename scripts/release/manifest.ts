/** Decides whether the sources may be released, and lists the files of a release. This code is pure. */
import { createHash } from "node:crypto";

export interface ReleaseSources {
  /** The version in package.json. */
  readonly version: string;
  /** The result of `describeCommit`. */
  readonly commit: string;
  readonly changelog: string;
  /** True means that the folder of this version already exists. */
  readonly isBuilt: boolean;
  /** The tag to be published, such as `v0.1.0`. Without one, the changelog may still say "Unreleased". */
  readonly tag?: string | undefined;
}

/** Returns one sentence for each reason against a release, with what to do. */
export function findReleaseProblems({ version, commit, changelog, isBuilt, tag }: ReleaseSources): string[] {
  const problems: string[] = [];
  if (!/^[0-9a-f]+$/.test(commit))
    problems.push(`A release is built from a commit, but the sources are ${commit}. Commit your changes.`);
  if (tag !== undefined && tag !== `v${version}`)
    problems.push(`The tag ${tag} is not v${version}. Change the tag, or the version in package.json.`);
  const heading = /^## (.*)$/m.exec(changelog)?.[1] ?? "";
  const isDated = /^(\S+) - \d{4}-\d\d-\d\d$/.exec(heading)?.[1] === version;
  const isTrial = tag === undefined && heading === "Unreleased";
  if (!isDated && !isTrial)
    problems.push(
      `The first section of CHANGELOG.md is not "## ${version} - YYYY-MM-DD". Write it, or change package.json.`,
    );
  if (isBuilt) problems.push(`release/${version} already exists. Remove it, or change the version in package.json.`);
  return problems;
}

/** Returns the text of SHA256SUMS, in the format that `sha256sum --check` reads. */
export function formatChecksums(files: readonly (readonly [name: string, bytes: Uint8Array])[]): string {
  return files.map(([name, bytes]) => `${createHash("sha256").update(bytes).digest("hex")}  ${name}\n`).join("");
}

/** The processor's number in the header: `e_machine` of ELF, `cputype` of Mach-O, and `Machine` of PE. */
const elfMachines = new Map([
  [0x3e, "linux-x64"],
  [0xb7, "linux-arm64"],
]);
const machOProcessors = new Map([
  [0x01000007, "darwin-x64"],
  [0x0100000c, "darwin-arm64"],
]);
const peMachines = new Map([[0x8664, "win32-x64"]]);

/** Returns the system that a program is for, such as `linux-arm64`; undefined for any other file. */
export function findSystem(program: Buffer): string | undefined {
  if (program.length < 64) return undefined;
  if (program.toString("latin1", 0, 4) === "\x7fELF") return elfMachines.get(program.readUInt16LE(18));
  if (program.toString("latin1", 0, 2) === "MZ")
    return peMachines.get(program.readUInt16LE(program.readUInt32LE(60) + 4));
  return program.readUInt32LE(0) === 0xfeedfacf ? machOProcessors.get(program.readUInt32LE(4)) : undefined;
}
