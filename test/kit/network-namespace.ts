/** A network namespace that has only loopback. Tests of fixed ports run their programs in one. That needs root. */
import { startProcess } from "./process.ts";
import { timeouts } from "./timeouts.ts";

export interface NetworkNamespace extends AsyncDisposable {
  /** A command prefix that runs a command in the namespace. */
  readonly enter: readonly [program: string, ...args: string[]];
}

export async function createNetworkNamespace(): Promise<NetworkNamespace> {
  const script = "ip link set lo up && echo ready && exec tail -f /dev/null";
  const holder = startProcess("setpriv", ["--pdeathsig", "KILL", "unshare", "--net", "sh", "-c", script]);
  await holder.waitForLine(/^ready$/, timeouts.command);
  return {
    enter: ["nsenter", "--net", "--target", `${holder.pid}`],
    [Symbol.asyncDispose]: () => holder[Symbol.asyncDispose](),
  };
}
