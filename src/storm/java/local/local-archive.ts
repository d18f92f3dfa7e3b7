/**
 * Lets the local mode start from an archive of its classes (Java's class data sharing). The first run lists the classes that it loads.
 * After its end, Java makes the archive in the background, within seconds. The archive holds no class of the program.
 */
import { dirname } from "../../../platform/base/paths.ts";
import { createTemporaryFolder, type Runtime, readTextIfExists, systemFeatures } from "../../../runtime/index.ts";
import { identifyJava, runningClass } from "../class-sharing.ts";

export interface LocalArchive {
  /** Options of `java`. */
  readonly flags: readonly string[];
  /** Call it when Java has ended. It may be called repeatedly, and does not wait for the archive. */
  finish(): Promise<void>;
}

/** After a failure, the next attempt comes so much later. */
const retryMs = 3_600_000;
/** $1: the list, $2: the archive, then Java's command. Java trusts an archive's content, so it is renamed only after a sync. */
const dumpScript = `list=$1 archive=$2; shift 2
nice "$@" -XX:SharedClassListFile="$list" -XX:SharedArchiveFile="$archive.new" &&
sync "$archive.new" && mv "$archive.new" "$archive" && rm "$list"
rm -f "$archive.new"`;

/** `classPath`: the start of the program's class path, up to Storm's last jar. */
export async function openLocalArchive(
  runtime: Runtime,
  labHome: string,
  java: string,
  classPath: readonly string[],
): Promise<LocalArchive> {
  const { fs, processes, clock } = runtime;
  const none = { flags: [], finish: async () => {} };
  // Making the archive needs `sh`.
  if (!systemFeatures.hasPosixTools) return none;
  // Whoever tunes Java may have an archive, or options that this one does not fit.
  if (processes.environment.JAVA_TOOL_OPTIONS?.includes("-XX:") === true) return none;
  const key = await identifyJava(fs, dirname(dirname(java)), classPath);
  if (key === null) return none;
  const archive = `${labHome}/java/local/classes-${key}.jsa`;
  if ((await fs.stat(archive)) !== null)
    return { ...none, flags: [`-XX:SharedArchiveFile=${archive}`, "-Xlog:cds*=off"] };
  const list = `${archive}.list`;
  const isTaken = async () =>
    clock.nowMs() - ((await fs.stat(list))?.modifiedMs ?? 0) < retryMs || (await fs.stat(archive)) !== null;
  if (await isTaken()) return none;
  const work = await createTemporaryFolder(runtime, "storm-lab-");
  const finish = async () => {
    const loaded = (await readTextIfExists(fs, `${work.path}/loaded`)) ?? "";
    await work[Symbol.asyncDispose]();
    if (!loaded.includes(runningClass) || (await isTaken())) return;
    await fs.makeDirectory(dirname(list));
    // A killed Java leaves half a line.
    await fs.writeFile(list, Buffer.from(loaded.slice(0, loaded.lastIndexOf("\n") + 1)));
    const args = ["-c", dumpScript, "sh", list, archive, java, "-Xshare:dump", "-cp", classPath.join(":")];
    await processes.spawn({
      program: "sh",
      args,
      detached: true,
      output: { stdout: "/dev/null", stderr: "/dev/null" },
    });
  };
  // The run itself is over, and the next one works without an archive, too.
  return { flags: [`-XX:DumpLoadedClassList=${work.path}/loaded`], finish: () => finish().catch(() => {}) };
}
