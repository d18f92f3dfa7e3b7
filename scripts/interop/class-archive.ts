/** Lets Java processes of tests start from an archive of classes that Java has parsed and verified already (class data sharing). */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

const makeSecs = 200;

/** $0: the archive. Another test file may have made it meanwhile. An exit code from 124 on means that Java was killed, or has crashed. */
const make = `[ -e "$0" ] && exit
timeout -s KILL ${makeSecs} java -XX:ArchiveClassesAtExit="$0.new" -Djava.io.tmpdir="$PWD" "$@" >/dev/null 2>&1
[ $? -lt 124 ] && mv "$0.new" "$0"`;

/**
 * Returns options for each Java whose class path begins with the jars in this folder. The first call on a machine runs `program`, and
 * keeps the classes that it loads. The archive only saves time, so there are no options if Java cannot make it.
 */
export async function prepareClassArchive(jars: string, program: readonly string[]): Promise<string[]> {
  const archive = `${jars}.jsa`;
  if (!existsSync(archive)) {
    const cwd = await mkdtemp(join(tmpdir(), "storm-lab-classes-"));
    const args = [`${archive}.lock`, "sh", "-c", make, archive, "-cp", join(jars, "*"), ...program];
    await promisify(execFile)("flock", args, { cwd }).catch(() => {});
    await rm(cwd, { recursive: true, force: true });
  }
  // Java would warn on standard output when a program has other jars.
  return existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`, "-Xlog:cds*=off"] : [];
}
