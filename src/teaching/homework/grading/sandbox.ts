/**
 * Runs untrusted code in a sandbox of Linux namespaces, which needs no root access. The code sees only the system's
 * programs, storm-lab, a copy of one submission and one input. It has no network. docs/design/homework.md gives the
 * reasons. Source: user_namespaces(7), pivot_root(2), and util-linux 2.38.
 */

import { defineError, exitCodes, getErrorMessage, quoteShellArg } from "../../../platform/base/index.ts";
import { basename, dirname, join } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import {
  createTemporaryFolder,
  getPackageFolder,
  getPayload,
  getSelfCommand,
  getSharedLinkPath,
  isSingleFile,
  listFolderIfExists,
  platform,
  type Runtime,
  systemFeatures,
} from "../../../runtime/index.ts";
import { executableFormat, findLocalJava } from "../../../software/index.ts";
import { runLimited } from "../limited-run.ts";
import type { Launcher } from "../run-check.ts";

export interface SandboxOptions {
  /** The command that starts storm-lab. Default: this program. */
  readonly command?: readonly string[];
  /** storm-lab's home. A submission in Java gets Storm's jars from it. */
  readonly labHome: string;
  readonly takesJava: boolean;
  /** Folders to hide from submissions, even if they are inside a visible system folder. */
  readonly secretFolders: readonly string[];
}

export interface Launchers {
  /** Runs the teacher's own code, which may write to the cache of JVM class data archives. */
  readonly trusted: Launcher;
  /** Runs submissions, which get read-only access to the cache of JVM class data archives. */
  readonly untrusted: Launcher;
}

/** The size of the in-memory file system that a submission can write to. Mounted files do not count. */
const diskMb = 512;
/** The system paths that are visible in the sandbox. Most of /etc is left out, because it may contain passwords. */
const systemPaths = [
  "/usr",
  "/bin",
  "/sbin",
  "/lib",
  "/lib64",
  "/nix/store",
  "/etc/alternatives",
  "/etc/ld.so.cache",
  "/etc/localtime",
];
const systemPath = "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin";
const sandboxHome = "/tmp/home";
/** `check` keeps class archives and storm-lab's own jars here, but none of the user's code. */
const sandboxCache = `${sandboxHome}/.storm-lab/java/local`;
/** The variables that programs need to start, and that hold no secret. */
const keptVariables =
  /^(PATH|PATHEXT|SYSTEMROOT|SYSTEMDRIVE|WINDIR|COMSPEC|LANG|LC_\w+|TZ|JAVA_HOME|STORM_HOME|STORM_LAB_TIMEOUT_FACTOR)$/;
const probeLimits = { timeoutSecs: 60, memoryMb: 1024 };

/** Tests that the sandbox works, and returns its launchers. Throws SL-GRADE-SANDBOX if it does not. */
export async function openSandbox(runtime: Runtime, options: SandboxOptions, signal: AbortSignal): Promise<Launchers> {
  if (platform !== "linux")
    throw noSandboxError({
      en: "the storm-lab sandbox is available only on Linux",
      zh: "storm-lab 的沙箱仅支持 Linux",
    });
  const { command = getSelfCommand() } = options;
  const java = options.takesJava ? await findLocalJava(runtime) : "";
  const javaHome = typeof java === "string" ? null : java.home;
  const mounts = await listMounts(runtime, options, command, javaHome);
  const env = {
    ...selectVariables(runtime),
    PATH: javaHome === null ? systemPath : `${javaHome}/bin:${systemPath}`,
    ...(javaHome === null ? {} : { JAVA_HOME: javaHome }),
    HOME: sandboxHome,
  };
  const createLauncher =
    (isTrusted: boolean): Launcher =>
    async (folder, args) => {
      await runtime.fs.makeDirectory(join(folder, "root"));
      // A new session keeps the submission's signals away from the grader. If the grader dies, so does the sandbox.
      const wrappers = [
        "setpriv",
        "--pdeathsig",
        "KILL",
        "unshare",
        "--map-root-user",
        "--mount",
        "--net",
        "--ipc",
        "--pid",
        "--kill-child",
      ];
      const cache = options.takesJava ? await listCacheMounts(runtime, options.labHome, isTrusted) : [];
      const script = buildScript(folder, { ...mounts, visible: [...mounts.visible, ...cache] });
      return {
        program: "setsid",
        args: [...wrappers, "sh", "-c", script, "sh", ...command, ...args],
        env: isTrusted ? { ...env, STORM_LAB_AWAIT_ARCHIVES: "1" } : env,
        inheritsEnv: false,
      };
    };
  await probe(runtime, createLauncher(false), signal);
  return { trusted: createLauncher(true), untrusted: createLauncher(false) };
}

/**
 * Creates a launcher without a sandbox. A submission still gets its own working and home folders, and does not inherit
 * the teacher's environment.
 */
export function createPlainLauncher(runtime: Runtime, { labHome, takesJava }: SandboxOptions): Launcher {
  return async (folder, args, { memoryMb }) => {
    const home = join(folder, "home");
    await runtime.fs.makeDirectory(home);
    const env = {
      ...selectVariables(runtime),
      ...Object.fromEntries(["HOME", "USERPROFILE", "TMPDIR", "TEMP", "TMP"].map((name) => [name, home])),
      ...(takesJava ? { STORM_LAB_HOME: labHome } : {}),
      // Without a process tree, the memory of child processes cannot be monitored, so each limits its own heap.
      ...(systemFeatures.hasProcessTree ? {} : { NODE_OPTIONS: `--max-old-space-size=${memoryMb}` }),
    };
    return { program: "storm-lab", args, cwd: join(folder, "submission"), env, inheritsEnv: false };
  };
}

/** Tells the teacher what submissions can and cannot do. */
export function describeIsolation(isSandboxed: boolean): Text {
  if (isSandboxed)
    return {
      en:
        "Each submission runs in a sandbox, with access to the system's programs and one input but not to your files or " +
        "the network. The sandbox does not protect against code that forges its own report or attacks the kernel.",
      zh: "每份作业都在沙箱中运行，只能访问系统程序和一份输入，无法访问你的文件和网络。沙箱无法防范伪造检查报告或攻击内核的代码。",
    };
  return {
    en:
      "No sandbox is in use. Time, memory and output are limited, but a submission can read or change your files, the " +
      "solution and the grades, use the network, or leave a process running.",
    zh: "未使用沙箱。时间、内存和输出受到限制，但作业可以读写你的文件、参考答案和成绩，可以访问网络，也可能留下残留进程。",
  };
}

/** Makes the path `from` of this machine visible at `to` in the sandbox. */
interface Mount {
  readonly from: string;
  readonly to: string;
  readonly isFolder: boolean;
  /** Default: false. */
  readonly isWritable?: boolean;
}

interface Mounts {
  readonly visible: readonly Mount[];
  /** These paths are hidden by mounting an empty folder over them. */
  readonly covered: readonly string[];
}

/**
 * Returns the mounts for the cache of JVM class data archives. An archive records the paths of its jars, so trusted
 * code must build it inside a sandbox. A submission gets each finished file read-only, and any files that it adds
 * disappear with its sandbox.
 */
async function listCacheMounts({ fs }: Runtime, labHome: string, isTrusted: boolean): Promise<Mount[]> {
  const cache = join(labHome, "java", "sandbox");
  await fs.makeDirectory(cache);
  if (isTrusted) return [{ from: cache, to: sandboxCache, isFolder: true, isWritable: true }];
  const folder = (await fs.realPath(cache)) ?? cache;
  const mounts: Mount[] = [];
  for (const name of (await fs.list(folder)).filter((each) => /\.(jsa|jar)$/.test(each))) {
    const from = join(folder, name);
    // Mounting a link would expose its target.
    if ((await fs.realPath(from)) === from) mounts.push({ from, to: join(sandboxCache, name), isFolder: false });
  }
  return mounts;
}

async function listMounts(
  { fs, processes }: Runtime,
  { labHome, takesJava, secretFolders }: SandboxOptions,
  command: readonly string[],
  javaHome: string | null,
): Promise<Mounts> {
  const javaSettings = (await listFolderIfExists(fs, "/etc")).filter((name) => /^(java|crypto-policies)/.test(name));
  const forJava = [
    javaHome ?? "",
    processes.environment.STORM_HOME ?? "",
    // The folders `apache` and `packages` may contain links into a shared installation.
    (await fs.realPath(getSharedLinkPath(labHome))) ?? "",
    ...javaSettings.map((name) => `/etc/${name}`),
  ];
  const paths = [...systemPaths, command[0] ?? "", ...listPackagePaths(), ...(takesJava ? forJava : [])];
  const wanted = paths.filter((path) => path.startsWith("/")).map((path) => ({ from: path, to: path }));
  // Mount only these subfolders, because storm-lab's home also contains cluster secrets and the solution's jar.
  for (const name of takesJava ? ["apache", "packages"] : [])
    wanted.push({ from: join(labHome, name), to: `${sandboxHome}/.storm-lab/${name}` });
  // Mount the executable's unpacked files. Unpacking them in each run would use up the submission's memory.
  for (const unpacked of getPayload()?.folders ?? [])
    wanted.push({ from: unpacked, to: join(sandboxHome, ".cache", executableFormat.cacheFolder, basename(unpacked)) });
  const isBelow = (path: string, folder: string) => `${path}/`.startsWith(`${folder}/`);
  const visible: Mount[] = [];
  for (const { from, to } of wanted) {
    const kind = (await fs.stat(from))?.kind;
    if (kind !== undefined && !visible.some((each) => isBelow(to, each.to)))
      visible.push({ from, to, isFolder: kind === "directory" });
  }
  // An executable needs all its files to start, and has no solution of a graded lab.
  const labs = isSingleFile() ? [] : [join(getPackageFolder(), "labs")];
  const secrets = await Promise.all([...secretFolders, labHome, ...labs].map((path) => fs.realPath(path)));
  const covered = secrets.filter((path) => path !== null).filter((path) => visible.some(({ to }) => isBelow(path, to)));
  return { visible, covered };
}

/**
 * Returns the paths that storm-lab needs to run. The rest of its folder stays hidden, because a teacher may keep files
 * there. Dependencies may be in the `node_modules` of any parent folder.
 */
function listPackagePaths(): string[] {
  if (isSingleFile()) return [];
  const paths = ["bin", "dist", "src", "package.json"].map((name) => join(getPackageFolder(), name));
  for (let folder = getPackageFolder(); folder !== dirname(folder); folder = dirname(folder))
    paths.unshift(join(folder, "node_modules"));
  return paths;
}

/**
 * Returns the script that runs first in the new namespaces. It builds the root file system, drops all capabilities, and
 * runs its arguments.
 */
function buildScript(folder: string, { visible, covered }: Mounts): string {
  const inRoot = (path: string) => quoteShellArg(`.${path}`);
  return [
    "set -e",
    `cd ${quoteShellArg(folder)}`,
    `mount -t tmpfs -o size=${diskMb}m,nr_inodes=50k,mode=755,nosuid sandbox root`,
    "cd root",
    `mkdir -p dev/shm etc proc old .${sandboxHome} ${visible.map(({ to, isFolder }) => inRoot(isFolder ? to : dirname(to))).join(" ")}`,
    ...visible.flatMap(({ from, to, isFolder, isWritable = false }) => [
      ...(isFolder ? [] : [`: > ${inRoot(to)}`]),
      `mount --rbind ${quoteShellArg(from)} ${inRoot(to)}`,
      ...(isWritable ? [] : [`mount -o remount,bind,ro ${inRoot(to)}`]),
    ]),
    ...covered.map((path) => `if [ -d ${inRoot(path)} ]; then mount -t tmpfs -o ro empty ${inRoot(path)}; fi`),
    'for name in null zero random urandom; do : > "dev/$name"; mount --bind "/dev/$name" "dev/$name"; done',
    "cp -R ../submission ../input .",
    `echo "student:x:0:0::${sandboxHome}:/bin/sh" > etc/passwd`,
    'echo "127.0.0.1 localhost $(uname -n)" > etc/hosts',
    // Only Java workers need loopback, so a machine without `ip` can still grade TypeScript.
    "ip link set lo up 2>/dev/null || true",
    "mount -t proc proc proc",
    // The kernel kills these processes first when memory runs out. They must not create user namespaces, in which they
    // would regain capabilities.
    "echo 1000 > proc/self/oom_score_adj",
    "echo 0 > proc/sys/user/max_user_namespaces",
    "mount -o remount,bind,ro proc",
    "pivot_root . old",
    "umount -l /old",
    "cd /submission",
    // Keep a shell as process 1, because that process ignores signals and must reap orphans.
    `exec setpriv --no-new-privs --inh-caps=-all --bounding-set=-all sh -c '"$@"; exit $?' sh "$@"`,
  ].join("\n");
}

function selectVariables({ processes }: Runtime): Record<string, string> {
  return Object.fromEntries(Object.entries(processes.environment).filter(([name]) => keptVariables.test(name)));
}

async function probe(runtime: Runtime, launcher: Launcher, signal: AbortSignal): Promise<void> {
  await using folder = await createTemporaryFolder(runtime, "storm-lab-homework-");
  for (const name of ["submission", "input"]) await runtime.fs.makeDirectory(join(folder.path, name));
  const command = await launcher(folder.path, ["--version"], probeLimits);
  const { stdout, stderr } = await runLimited(runtime, command, probeLimits, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    return { stdout: [], stderr: [getErrorMessage(error)] };
  });
  if (stdout.length > 0) return;
  const [error = "?"] = stderr;
  throw noSandboxError({
    en: `the sandbox requires util-linux and user namespaces, which are often disabled in containers and on Ubuntu 24.04: ${error}`,
    zh: `沙箱需要 util-linux 和 user namespace，容器和 Ubuntu 24.04 常常禁止后者：${error}`,
  });
}

const noSandboxError = defineError({
  code: "SL-GRADE-SANDBOX",
  meaning: {
    en: "This machine cannot isolate submissions from your files and the network.",
    zh: "本机无法将学生作业与你的文件和网络隔离。",
  },
  hint: {
    en: "grade on a Linux system with user namespaces, such as WSL 2, or use an account without private files and add --no-sandbox",
    zh: "请改用支持 user namespace 的 Linux（如 WSL 2）评分；或使用没有私人文件的账户，并加上 --no-sandbox",
  },
  exitCode: exitCodes.preflight,
  describe: (why: Text) => ({
    what: {
      en: "this machine cannot isolate submissions from your files and the network",
      zh: "本机无法将学生作业与你的文件和网络隔离",
    },
    why,
  }),
});
