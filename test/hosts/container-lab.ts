/** The machine that runs and manages a cluster of containers. It has an engine, the executable and a cluster.yaml. */
import { symlink, writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { fetchStormCommandJars, fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { provideMirror, shareDownloads } from "../kit/conda.ts";
import {
  createTemporaryDirectory,
  type RunningProcess,
  repositoryRoot,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { type ContainerEngine, type EngineKind, startContainerEngine } from "./container-engine.ts";

export interface ContainerLab extends AsyncDisposable {
  readonly engine: ContainerEngine;
  readonly folder: TemporaryDirectory;
  /** Runs a program on the control machine, in the lab's folder. */
  start(argv: readonly string[]): RunningProcess;
  /** Runs the executable non-interactively on the control machine. */
  stormLab(...args: readonly string[]): RunningProcess;
  /** Returns the lines that the command `docker` prints. */
  docker(...args: readonly string[]): Promise<string[]>;
  /** Gives the node another version of the program. */
  changeProgram(node: string): Promise<void>;
}

const program = "/export/server/storm-lab/bin/storm-lab";
// A running program's file cannot be overwritten.
const changeScript = `cp ${program} ${program}.other && echo >>${program}.other && mv -fT ${program}.other ${program}`;

/** Prepares a cluster named `three`, without starting it. The arguments are those of `startContainerEngine`. */
export async function startContainerLab(kind?: EngineKind, hostsFile?: string): Promise<ContainerLab> {
  const engine = await startContainerEngine(kind, hostsFile);
  const folder = await createTemporaryDirectory();
  await writeFile(folder.join("cluster.yaml"), "name: three\ntarget: containers\n");
  // This machine has no network, so Storm's jars come from Maven's folder.
  await fetchStormJars();
  await fetchStormCommandJars();
  await symlink(join(userInfo().homedir, ".m2"), folder.join(".m2"));
  await provideMirror(["image", "jdk", "redis", "mysql"]);
  shareDownloads(folder.join(".storm-lab"));
  const { DOCKER_HOST, PATH } = engine.environment;
  const docker: ContainerLab["docker"] = async (...args) => {
    await using command = engine.startInside("docker", ["--host", DOCKER_HOST, ...args]);
    await command.assertExit(0, timeouts.command);
    return command.stdout.split("\n").filter((line) => line !== "");
  };
  const start: ContainerLab["start"] = (argv) => {
    const envArgs = [`HOME=${folder.path}`, `DOCKER_HOST=${DOCKER_HOST}`, `PATH=${PATH}`, "NO_COLOR=1"];
    const clean = ["-u", "STORM_LAB_HOME", "-u", "STORM_LAB_CLUSTER", "-C", folder.path, ...envArgs];
    return engine.startInside("env", [...clean, ...argv]);
  };
  return {
    engine,
    folder,
    docker,
    start,
    stormLab: (...args) => start([join(repositoryRoot, "dist", "storm-lab"), ...args]),
    changeProgram: async (node) => {
      await docker("exec", `storm-lab-three-${node}`, "sh", "-c", changeScript);
    },
    [Symbol.asyncDispose]: async () => {
      await engine[Symbol.asyncDispose]();
      await folder[Symbol.asyncDispose]();
    },
  };
}
