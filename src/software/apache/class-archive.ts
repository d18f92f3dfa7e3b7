/**
 * Lets a JVM start from an archive of classes that Java has parsed and verified already (class data sharing).
 * docs/design/java.md says why.
 *
 * | step | who | file |
 * |---|---|---|
 * | 1 | the first JVM lists the classes that it loads | `NAME.jsa.work/loaded-N` |
 * | 2 | `finish` starts a Java that dumps these classes | `NAME.jsa.work/list`, then `NAME.jsa.work/dump` |
 * | 3 | the next `openClassArchive` verifies and publishes the dump | `NAME.jsa` |
 *
 * An archive with a `recipe` needs no step 1, so `createClassArchive` can make it before the first JVM starts.
 * A process that waits for a dump names itself in `NAME.jsa.work/owner`. Others then leave the dump alone, and take
 * over if that process has been killed.
 */
import { createHash } from "node:crypto";
import { defineError, exitCodes, getErrorMessage } from "../../platform/base/index.ts";
import { delimiter } from "../../platform/base/paths.ts";
import {
  type Child,
  type FileSystem,
  FsError,
  type Runtime,
  readTextIfExists,
  Scope,
  systemFeatures,
} from "../../runtime/index.ts";
import { readAvailableMb } from "../available-memory.ts";
import { readChunks, writeChunks } from "../local-file.ts";
import { runTool } from "../tool.ts";
import { omitConflictingOptions, serialCollector, smallFirstHeap } from "./given-options.ts";

/**
 * The source of an archive's classes: a file that lists them, or a training run, whose JVM dumps them when it exits.
 * `prepareTraining` gets a folder for its files, and returns the arguments of `java` after the class path.
 */
type Recipe = { readonly classList: string } | { readonly prepareTraining: (folder: string) => Promise<string[]> };

export interface ClassArchiveOptions {
  readonly javaHome: string;
  /** The archive's path prefix, to which a digest of the Java installation and the class path is appended. */
  readonly prefix: string;
  /** The prefix of the JVM's class path whose classes are archived, in addition to Java's own. */
  readonly classPath: readonly string[];
  /** A class list is used only if it includes this class. Default: Storm's class for a running executor. */
  readonly requiredClass?: string | undefined;
  /** True means that the dump may outlive this process. False means that `finish` waits for it, and publishes it. */
  readonly isDetached: boolean;
  /** Where the JVM lists its classes, if another process calls `finishClassArchive`. Default: a new file. */
  readonly listFile?: string;
  /** Default: the classes that the first JVM loads. */
  readonly recipe?: Recipe;
}

/** How one JVM uses the archive, or helps to create it. */
export interface ClassArchive {
  /** Options of `java`. */
  readonly flags: readonly string[];
  /** True means that there is no archive yet, and that this JVM lists its classes for one. */
  readonly isListing: boolean;
  hasLoadedRequiredClass(): Promise<boolean>;
  /** Creates the archive. Call it when the JVM has done typical work or exited. Safe to repeat, and never rejects. */
  finish(): Promise<void>;
}

const executorClass = "org/apache/storm/executor/Executor";
/** The delay before a failed dump is retried. */
const retryMs = 3_600_000;
/** A dump takes about 250 MB. With less than this, it would crowd out the user's programs, so it is postponed. */
const availableMbMin = 400;
const dumpTimeoutMs = 600_000;
const none: ClassArchive = {
  flags: [],
  isListing: false,
  hasLoadedRequiredClass: async () => false,
  finish: async () => {},
};

/**
 * Call it before starting each JVM. An archive only saves time, so a failure is logged, and the JVM starts without one.
 */
export async function openClassArchive(runtime: Runtime, options: ClassArchiveOptions): Promise<ClassArchive> {
  const { fs } = runtime;
  try {
    const archive = await findArchivePath(runtime, options);
    if (archive === null) return none;
    // Class sharing logs are turned off, because Java would print a warning to stdout if the jars have changed.
    if ((await fs.stat(archive)) !== null || (await adoptDump(runtime, options, archive)))
      return { ...none, flags: [`-XX:SharedArchiveFile=${archive}`, "-Xlog:cds*=off"] };
    if (options.recipe !== undefined)
      return { ...none, finish: () => dump(runtime, options, archive).catch((error) => logFailure(runtime, error)) };
    return (await isDumpDue(runtime, archive)) ? await beginList(runtime, options, archive) : none;
  } catch (error) {
    logFailure(runtime, error);
    return none;
  }
}

/** Returns true if the finished archive exists. */
export async function hasClassArchive(runtime: Runtime, options: ClassArchiveOptions): Promise<boolean> {
  const archive = await findArchivePath(runtime, options);
  return archive !== null && (await runtime.fs.stat(archive)) !== null;
}

/** True if no dump may outlive its command, as in the sandbox of `grade`, which kills all processes at the end. */
export function awaitsClassArchives({ processes }: Runtime): boolean {
  return processes.environment.STORM_LAB_AWAIT_ARCHIVES === "1";
}

interface CreateOptions {
  /** Writes another machine's archive to a path. It is used if Java accepts it. */
  readonly fetchCopy?: ((path: string) => Promise<void>) | undefined;
  /** Stops the dump, and removes its files. */
  readonly signal?: AbortSignal;
}

/**
 * Makes an archive with a `recipe`, unless it exists, memory is short, or another process is making it. Returns the
 * archive's path if it was made now, and otherwise null. Rejects with SL-JAVA-ARCHIVE if the dump fails.
 */
export async function createClassArchive(
  runtime: Runtime,
  options: ClassArchiveOptions,
  createOptions: CreateOptions = {},
): Promise<string | null> {
  const archive = await findArchivePath(runtime, options);
  if (archive === null || (await runtime.fs.stat(archive)) !== null) return null;
  if (!(await adoptDump(runtime, options, archive)))
    await dump(runtime, { ...options, isDetached: false }, archive, createOptions);
  return (await runtime.fs.stat(archive)) === null ? null : archive;
}

/**
 * Returns null if this Java lacks a default class archive, because it may then use different options, as OpenJ9 does.
 */
async function findArchivePath(
  { fs, processes }: Runtime,
  { javaHome, prefix, classPath }: ClassArchiveOptions,
): Promise<string | null> {
  // Use no archive if the user sets `-XX:` options, which may select another archive or conflict with ours.
  if (processes.environment.JAVA_TOOL_OPTIONS?.includes("-XX:") === true) return null;
  // On Windows, the JVM's files are under `bin`.
  const own = await Promise.all(["lib", "bin"].map((folder) => fs.stat(`${javaHome}/${folder}/server/classes.jsa`)));
  if (own.every((stat) => stat === null)) return null;
  // Include this file in the digest, because Java may be updated in place.
  const modules = await fs.stat(`${javaHome}/lib/modules`);
  const jars = await Promise.all(classPath.map((entry) => resolveEntry(fs, entry)));
  const parts = [javaHome, modules?.size, modules?.modifiedMs, ...jars.flat()];
  const digest = createHash("sha1").update(parts.map(String).join(" ")).digest("hex").slice(0, 8);
  return `${prefix}-${digest}.jsa`;
}

/** Returns the real paths of the jars in a class path entry. Java accepts an archive only for the same files. */
async function resolveEntry(fs: FileSystem, entry: string): Promise<string[]> {
  const path = await fs.realPath(entry.replace(/\/\*$/, ""));
  if (path === null) return [];
  if (!entry.endsWith("/*")) return [path];
  return (await fs.list(path)).filter((name) => name.endsWith(".jar")).map((name) => `${path}/${name}`);
}

async function isDumpDue(runtime: Runtime, archive: string): Promise<boolean> {
  const { fs, clock } = runtime;
  const list = await fs.stat(`${archive}.work/list`);
  if ((list !== null && clock.nowMs() - list.modifiedMs <= retryMs) || (await fs.stat(archive)) !== null) return false;
  return ((await readAvailableMb(runtime)) ?? availableMbMin) >= availableMbMin;
}

async function beginList(runtime: Runtime, options: ClassArchiveOptions, archive: string): Promise<ClassArchive> {
  const { fs, random } = runtime;
  const { requiredClass = executorClass } = options;
  const file = options.listFile ?? `${archive}.work/loaded-${random.uint32()}`;
  await fs.makeDirectory(`${archive}.work`);
  // Create the file now, to fail early if a sandbox has made the folder read-only.
  await fs.writeFile(file, Buffer.alloc(0));
  return {
    flags: [`-XX:DumpLoadedClassList=${file}`],
    isListing: true,
    hasLoadedRequiredClass: async () => (await readTextIfExists(fs, file))?.includes(requiredClass) === true,
    finish: () => finishClassArchive(runtime, { ...options, listFile: file }),
  };
}

/** Dumps the classes that a JVM has listed, and removes its list. It never rejects. */
export async function finishClassArchive(
  runtime: Runtime,
  options: ClassArchiveOptions & { readonly listFile: string },
): Promise<void> {
  const { fs } = runtime;
  const { listFile, requiredClass = executorClass } = options;
  try {
    const loaded = (await readTextIfExists(fs, listFile)) ?? "";
    const archive = await findArchivePath(runtime, options);
    // A JVM that still runs, or was killed, leaves an incomplete last line.
    const wholeLines = loaded.slice(0, loaded.lastIndexOf("\n") + 1);
    // A line with a source names a class from another class loader, such as the user's. It must not be archived.
    const classes = wholeLines.replaceAll(/^.* source: .*\r?\n/gm, "");
    if (archive !== null && loaded.includes(requiredClass)) await dump(runtime, options, archive, { classes });
    await fs.remove(listFile);
  } catch (error) {
    logFailure(runtime, error);
  }
}

/** Dumps the recipe's classes, or else `classes`, if that is due. The list's file also records the attempt. */
async function dump(
  runtime: Runtime,
  options: ClassArchiveOptions,
  archive: string,
  { classes = "", fetchCopy, signal }: CreateOptions & { readonly classes?: string } = {},
): Promise<void> {
  const { fs, processes } = runtime;
  const work = `${archive}.work`;
  if (!(await isDumpDue(runtime, archive)) || !(await claimDump(runtime, work, classes))) return;
  if (options.isDetached && !awaitsClassArchives(runtime)) return void (await startDump(runtime, options, work, true));
  const recordOwners = (...pids: number[]) =>
    fs.writeFile(`${work}/owner`, Buffer.from(pids.map((pid) => `${pid} ${processes.getIdentity(pid)}\n`).join("")));
  try {
    await recordOwners(processes.pid);
    await fetchCopy?.(`${work}/dump`).catch((error: unknown) => logFailure(runtime, error));
    if (await publishDump(runtime, options, archive)) return;
    await fs.remove(`${work}/dump`);
    signal?.throwIfAborted();
    await using scope = new Scope(runtime, signal);
    const child = await startDump(runtime, options, work, false);
    scope.defer(() => child.signal("SIGKILL"));
    scope.after(dumpTimeoutMs, () => child.signal("SIGKILL"));
    // Java keeps running if this process is killed.
    await recordOwners(processes.pid, child.pid);
    // A training run that has failed or was interrupted leaves an archive with too few classes.
    if ((await child.exited).code === 0 && (await publishDump(runtime, options, archive))) return;
    signal?.throwIfAborted();
    throw dumpFailedError(`${work}/log`);
  } finally {
    // After a failure, the list delays the next attempt, and the log says what happened.
    const leftovers = signal?.aborted === true ? [work] : [`${work}/dump`, `${work}/owner`];
    for (const path of leftovers) await fs.remove(path);
  }
}

async function startDump(
  runtime: Runtime,
  options: ClassArchiveOptions,
  work: string,
  detached: boolean,
): Promise<Child> {
  const java = `${options.javaHome}/bin/java`;
  const args = await buildDumpArgs(runtime, options, work);
  return runtime.processes.spawn({
    ...(systemFeatures.hasPosixTools && !awaitsClassArchives(runtime)
      ? { program: "nice", args: [java, ...args] }
      : { program: java, args }),
    // Avoid the user's folders, because Windows cannot delete the working directory of a running process.
    cwd: options.javaHome,
    detached,
    output: { stdout: `${work}/log`, stderr: `${work}/log` },
  });
}

/** Publishes a dump that nobody waits for, or removes the files of a killed one. Returns true if it published. */
async function adoptDump(runtime: Runtime, options: ClassArchiveOptions, archive: string): Promise<boolean> {
  const { fs, processes } = runtime;
  const owners = [...((await readTextIfExists(fs, `${archive}.work/owner`)) ?? "").matchAll(/^(\d+) (\S+)\n/gm)];
  if (owners.some(([, pid, identity]) => processes.getIdentity(Number(pid)) === identity)) return false;
  if (await publishDump(runtime, options, archive)) return true;
  if (owners.length > 0) await fs.remove(`${archive}.work`);
  return false;
}

/** Writes the list. Returns false if another process has just done so, such as a second supervisor of this machine. */
async function claimDump({ fs, clock }: Runtime, work: string, classes: string): Promise<boolean> {
  const earlier = await fs.stat(`${work}/list`);
  if (earlier !== null && clock.nowMs() - earlier.modifiedMs > retryMs) await fs.remove(`${work}/list`);
  await fs.makeDirectory(work);
  try {
    await (await fs.open(`${work}/list`, "create-new")).close();
  } catch (error) {
    if (error instanceof FsError && error.code === "EEXIST") return false;
    throw error;
  }
  await fs.writeFile(`${work}/list`, Buffer.from(classes));
  await fs.remove(`${work}/dump`);
  return true;
}

async function buildDumpArgs({ processes }: Runtime, options: ClassArchiveOptions, work: string): Promise<string[]> {
  const { classPath, recipe = { classList: `${work}/list` } } = options;
  if ("classList" in recipe)
    return ["-Xshare:dump", `-XX:SharedClassListFile=${recipe.classList}`, ...listDumpOptions(options, work)];
  return [
    ...omitConflictingOptions([serialCollector, smallFirstHeap, "-XX:TieredStopAtLevel=1"], processes.environment),
    ...[`-XX:ArchiveClassesAtExit=${work}/dump`, "-cp", classPath.join(delimiter)],
    ...(await recipe.prepareTraining(work)),
  ];
}

/**
 * Verifies and installs the dump, because Java skips checksums by default. Returns false if it is missing or
 * incomplete.
 */
async function publishDump(runtime: Runtime, options: ClassArchiveOptions, archive: string): Promise<boolean> {
  const { fs, random } = runtime;
  const work = `${archive}.work`;
  if ((await fs.stat(`${work}/dump`)) === null) return false;
  const args = ["-Xshare:on", "-XX:+VerifySharedSpaces", ...listDumpOptions(options, work), "-version"];
  if ((await runTool(runtime, `${options.javaHome}/bin/java`, args))?.code !== 0) return false;
  // Write a synced copy, to survive a power failure. Windows cannot sync the read-only file that Java wrote.
  const copy = `${work}/copy-${random.uint32()}`;
  await writeChunks(runtime, copy, readChunks(runtime, `${work}/dump`), { isDurable: true });
  await fs.rename(copy, archive);
  // Removal can fail on Windows while a running worker has its class list open.
  for (const path of [`${work}/dump`, work])
    await fs.remove(path).catch((error: unknown) => logFailure(runtime, error));
  return true;
}

function listDumpOptions({ classPath }: ClassArchiveOptions, work: string): string[] {
  return [`-XX:SharedArchiveFile=${work}/dump`, "-cp", classPath.join(delimiter)];
}

function logFailure({ log }: Runtime, error: unknown): void {
  log.debug(`A step in creating the class archive failed: ${getErrorMessage(error)}`);
}

const dumpFailedError = defineError({
  code: "SL-JAVA-ARCHIVE",
  meaning: {
    en: "Java could not create a class archive. Java programs still work, but start more slowly.",
    zh: "Java 未能生成类归档。Java 程序仍能运行，只是启动慢一些。",
  },
  hint: {
    en: "No action is needed. After an hour, storm-lab will try again the next time it starts Java.",
    zh: "不需要处理。一小时后，storm-lab 会在下次启动 Java 时重试。",
  },
  exitCode: exitCodes.preflight,
  describe: (log: string) => ({
    what: { en: "Java could not create a class archive", zh: "Java 未能生成类归档" },
    why: { en: `Java failed or was killed; see ${log} for its output`, zh: `Java 进程出错或被杀掉，输出见 ${log}` },
  }),
});
