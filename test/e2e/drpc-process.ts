/** Runs `storm-lab drpc --standalone` as a process of its own. */
import { type RunningProcess, startStormLab, type TemporaryDirectory, timeouts } from "../kit/index.ts";

interface Ports {
  readonly httpPort: number;
  readonly port: number;
  readonly invocationsPort: number;
}

interface DRPCProcess extends AsyncDisposable {
  readonly process: RunningProcess;
  /** Resolves with the ports once the server is ready. */
  readonly ports: Promise<Ports>;
}

/** The server chooses the ports itself. */
export const freePorts = ["drpc.port=0", "drpc.invocations.port=0", "drpc.http.port=0"];

/** Starts the server. Each entry of `conf` has the form `key=value`. */
export function startDRPCProcess(folder: TemporaryDirectory, conf: readonly string[]): DRPCProcess {
  const args = conf.flatMap((arg) => ["-c", arg]);
  const process = startStormLab(["drpc", "--standalone", "-o", "json", ...args], {
    env: { NO_COLOR: "1", STORM_LAB_OUTPUT: undefined },
    cwd: folder.path,
  });
  const ports = process
    .waitForLine(/^{"daemon":"drpc".*$/m, timeouts.command)
    .then(([line]) => JSON.parse(line) as Ports);
  ports.catch(() => {});
  return { process, ports, [Symbol.asyncDispose]: () => process[Symbol.asyncDispose]() };
}
