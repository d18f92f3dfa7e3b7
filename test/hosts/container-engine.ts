/**
 * A container engine that belongs to one test: Docker or Podman in namespaces of its own.
 * So its processes, networks, mounts and firewall rules always disappear with it.
 * It has no network to the outside, so nothing can come from a registry.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import {
  createTemporaryDirectory,
  type RunningProcess,
  startProcess,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { getCgroupPath, removeCgroup } from "./cgroups.ts";

export interface ContainerEngine extends AsyncDisposable {
  /** The environment for a process that uses the engine. */
  readonly environment: { readonly DOCKER_HOST: string; readonly PATH: string };
  /** A command prefix that runs a command in the engine's network. */
  readonly commandPrefix: readonly string[];
  /** Runs a program on the engine's network, where published ports are. */
  startInside(program: string, args: readonly string[]): RunningProcess;
  /** Restarts the engine gracefully, like `systemctl restart docker`. Resolves when it responds again. */
  restart(): Promise<void>;
  /** Returns the names of all processes in the engine's namespace. */
  listProcesses(): Promise<string[]>;
}

/**
 * The shell is the first process of the namespace. It adopts processes that the engine leaves behind, and when it ends,
 * all of them end. Engines store addresses and names below /run.
 */
const script = `ip link set lo up && mount -t tmpfs run /run && mount --bind "$1" /etc/hosts && shift || exit 1
while :; do
  "$@" &
  echo $! >/run/engine
  wait $!
  rm /run/restart 2>/dev/null || exit
done`;
const restartScript = `pid=$(cat /run/engine) && touch /run/restart && kill $pid
while kill -0 $pid 2>/dev/null; do sleep 0.1; done
until docker --host "$1" ps >/dev/null 2>&1; do sleep 0.1; done`;

export type EngineKind = "Docker" | "Podman";

/** `hostsFile` is the text of the engine's /etc/hosts. Default: that of this machine. */
export async function startContainerEngine(
  engine: EngineKind = "Docker",
  hostsFile?: string,
): Promise<ContainerEngine> {
  const folder = await createTemporaryDirectory();
  await writeFile(folder.join("hosts"), hostsFile ?? (await readFile("/etc/hosts")));
  // Podman's cgroup has a fixed name. Sharing it is safe, because a cgroup in use cannot be removed.
  const cgroup = engine === "Docker" ? getCgroupPath("docker") : "libpod_parent";
  const host = `unix://${folder.join("docker.sock")}`;
  const daemon = startProcess(
    "setpriv",
    [
      ...["--pdeathsig", "KILL"],
      ...["unshare", "--net", "--mount", "--pid", "--mount-proc", "--fork", "--kill-child"],
      ...["sh", "-c", script, "sh", folder.join("hosts")],
      ...(engine === "Docker" ? buildDockerCommand(folder, host, cgroup) : buildPodmanCommand(folder, host)),
    ],
    { detached: true },
  );
  const end = async (): Promise<void> => {
    await daemon[Symbol.asyncDispose]();
    await removeCgroup(cgroup);
    await folder[Symbol.asyncDispose]();
  };
  try {
    await daemon.waitForLine(/API (listen|service listening) on/, timeouts.command);
  } catch (error) {
    await end();
    throw error;
  }
  const enter = ["--net", "--mount", `--pid=/proc/${daemon.pid}/ns/pid_for_children`, "--target", String(daemon.pid)];
  const runInside = (...argv: string[]) =>
    waitForOutput(startProcess("nsenter", [...enter, ...argv]), timeouts.largeCluster);
  // Provide a `podman` wrapper that enters the engine's namespaces, so that it sees the test's containers.
  const podman = ["nsenter", ...enter, "/usr/bin/podman", ...buildPodmanOptions(folder)].join(" ");
  await mkdir(folder.join("bin"));
  await writeFile(folder.join("bin", "podman"), `#!/bin/sh\nexec ${podman} "$@"\n`, { mode: 0o755 });
  return {
    environment: { DOCKER_HOST: host, PATH: `${folder.join("bin")}:${process.env.PATH}` },
    restart: async () => {
      await runInside("sh", "-c", restartScript, "sh", host);
    },
    listProcesses: async () => (await runInside("ps", "-e", "-o", "comm=")).trim().split("\n"),
    commandPrefix: ["nsenter", "--net", "--target", String(daemon.pid)],
    startInside: (program, args) =>
      startProcess("nsenter", ["--net", "--target", String(daemon.pid), program, ...args], { detached: true }),
    [Symbol.asyncDispose]: end,
  };
}

function buildDockerCommand(folder: TemporaryDirectory, host: string, cgroup: string): string[] {
  const pathArgs = [
    "--data-root",
    folder.join("data"),
    "--exec-root",
    folder.join("run"),
    "--pidfile",
    folder.join("pid"),
  ];
  return ["dockerd", ...pathArgs, "--host", host, "--bridge", "none", "--cgroup-parent", `/${cgroup}`];
}

function buildPodmanCommand(folder: TemporaryDirectory, host: string): string[] {
  return ["podman", ...buildPodmanOptions(folder), "--log-level", "info", "system", "service", "--time", "0", host];
}

function buildPodmanOptions(folder: TemporaryDirectory): string[] {
  const pathArgs = ["--root", folder.join("data"), "--runroot", folder.join("run"), "--tmpdir", folder.join("tmp")];
  const network = ["--network-backend", "netavark", "--network-config-dir", folder.join("networks")];
  // Podman's usual runtime does not work on machines that have both versions of cgroups.
  const runtime = ["--runtime", "runc", "--cgroup-manager", "cgroupfs"];
  return [...pathArgs, ...network, ...runtime];
}
