/**
 * Lets a JVM start from an archive of classes that Java has parsed and verified already (class data sharing). It needs
 * no shell, and no command waits for it. docs/design/java.md says why.
 *
 * | step | who | file |
 * |---|---|---|
 * | 1 | the first JVM lists the classes that it loads | `NAME.jsa.work/loaded-N` |
 * | 2 | `finish` starts a Java that dumps these classes | `NAME.jsa.work/list`, then `NAME.jsa.work/dump` |
 * | 3 | the next `openClassArchive` verifies and publishes the dump | `NAME.jsa` |
 */
import { createHash } from "node:crypto";
import { getErrorMessage } from "../../platform/base/index.ts";
import { delimiter } from "../../platform/base/paths.ts";
import { type FileSystem, type Runtime, readTextIfExists, replaceFile, systemFeatures } from "../../runtime/index.ts";
import { runTool } from "../tool.ts";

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
  const { fs, processes } = runtime;
  // Use no archive if the user sets `-XX:` options, which may select another archive or conflict with ours.
  if (processes.environment.JAVA_TOOL_OPTIONS?.includes("-XX:") === true) return none;
  try {
    const archive = await findArchivePath(fs, options);
    if (archive === null) return none;
    // Class sharing logs are turned off, because Java would print a warning to stdout if the jars have changed.
    if ((await fs.stat(archive)) !== null || (await publishDump(runtime, options, archive)))
      return { ...none, flags: [`-XX:SharedArchiveFile=${archive}`, "-Xlog:cds*=off"] };
    return (await isDumpDue(runtime, archive)) ? await beginList(runtime, options, archive) : none;
  } catch (error) {
    logFailure(runtime, error);
    return none;
  }
}

/**
 * Returns null if this Java lacks a default class archive, because it may then use different options, as OpenJ9 does.
 */
async function findArchivePath(
  fs: FileSystem,
  { javaHome, prefix, classPath }: ClassArchiveOptions,
): Promise<string | null> {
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

async function isDumpDue({ fs, clock }: Runtime, archive: string): Promise<boolean> {
  const list = await fs.stat(`${archive}.work/list`);
  return (list === null || clock.nowMs() - list.modifiedMs > retryMs) && (await fs.stat(archive)) === null;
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
    const archive = await findArchivePath(fs, options);
    // A JVM that still runs, or was killed, leaves an incomplete last line.
    const wholeLines = loaded.slice(0, loaded.lastIndexOf("\n") + 1);
    // A line with a source names a class from another class loader, such as the user's. It must not be archived.
    const classes = wholeLines.replaceAll(/^.* source: .*\r?\n/gm, "");
    if (archive !== null && loaded.includes(requiredClass) && (await isDumpDue(runtime, archive)))
      await dump(runtime, options, archive, classes);
    await fs.remove(listFile);
  } catch (error) {
    logFailure(runtime, error);
  }
}

async function dump(runtime: Runtime, options: ClassArchiveOptions, archive: string, classes: string): Promise<void> {
  const { fs, processes } = runtime;
  const work = `${archive}.work`;
  await fs.writeFile(`${work}/list`, Buffer.from(classes));
  const java = `${options.javaHome}/bin/java`;
  const args = ["-Xshare:dump", `-XX:SharedClassListFile=${work}/list`, ...listDumpOptions(options, archive)];
  // In the sandbox of `grade`, wait for the dump, because all processes are killed when the command exits.
  const isAwaited = processes.environment.STORM_LAB_AWAIT_ARCHIVES === "1";
  const isDetached = options.isDetached && !isAwaited;
  const child = await processes.spawn({
    ...(systemFeatures.hasPosixTools && !isAwaited
      ? { program: "nice", args: [java, ...args] }
      : { program: java, args }),
    // Avoid the user's folders, because Windows cannot delete the working directory of a running process.
    cwd: options.javaHome,
    detached: isDetached,
    output: { stdout: `${work}/log`, stderr: `${work}/log` },
  });
  if (isDetached) return;
  await child.exited;
  if (!(await publishDump(runtime, options, archive))) throw new Error(`see ${work}/log`);
}

/**
 * Verifies and installs the dump, because Java skips checksums by default. Returns false if it is missing or
 * incomplete.
 */
async function publishDump(runtime: Runtime, options: ClassArchiveOptions, archive: string): Promise<boolean> {
  const { fs, random } = runtime;
  const work = `${archive}.work`;
  if ((await fs.stat(`${work}/dump`)) === null) return false;
  const args = ["-Xshare:on", "-XX:+VerifySharedSpaces", ...listDumpOptions(options, archive), "-version"];
  if ((await runTool(runtime, `${options.javaHome}/bin/java`, args))?.code !== 0) return false;
  // Write a synced copy, to survive a power failure. Windows cannot sync the read-only file that Java wrote.
  await replaceFile(fs, archive, await fs.readFile(`${work}/dump`), `.${random.uint32()}`);
  // Removal can fail on Windows while a running worker has its class list open.
  for (const path of [`${work}/dump`, work])
    await fs.remove(path).catch((error: unknown) => logFailure(runtime, error));
  return true;
}

function listDumpOptions({ classPath }: ClassArchiveOptions, archive: string): string[] {
  return [`-XX:SharedArchiveFile=${archive}.work/dump`, "-cp", classPath.join(delimiter)];
}

function logFailure({ log }: Runtime, error: unknown): void {
  log.debug(`A step in making a class archive has failed: ${getErrorMessage(error)}`);
}
