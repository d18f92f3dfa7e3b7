/** Lets the DRPCClient of a program in `storm-lab run` reach the user's cluster, also through SSH. */
import { exitCodes } from "../../../platform/base/index.ts";
import { getLabHome, type Runtime, readUserTextIfExists, type Scope } from "../../../runtime/index.ts";
import { DRPCClient, drpcProxyVariable, listDrpcServers, openDrpcProxy } from "../../../storm/client/index.ts";
import type { CommandContext } from "../../command.ts";
import { findClusterByFile, mayUseSsh, openClientFrom } from "../shared/storm-conf.ts";

/** Runs Node as a child, since this process must stay for the proxy. Returns the program's exit code. */
export async function runWithDrpcProxy(
  context: CommandContext,
  runtime: Runtime,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<number> {
  await using proxy = await openDrpcProxy(runtime, () => connect(context));
  const child = await runtime.processes.spawn({
    program: process.execPath,
    args,
    env: { ...env, [drpcProxyVariable]: `${proxy.port}` },
    output: "terminal",
  });
  context.interrupted.addEventListener("abort", () => child.signal("SIGINT"));
  return (await child.exited).code ?? exitCodes.interrupted;
}

/**
 * Returns the storm.yaml for a Java program. For a cluster on hosts, that is a copy of `file` with a proxy as the
 * DRPC server. Both last as long as `scope`.
 */
export async function redirectDrpcServers(context: CommandContext, scope: Scope, file: string): Promise<string> {
  const cluster = findClusterByFile(file);
  if (cluster === null || !mayUseSsh(cluster)) return file;
  // storm.yaml may hold passwords.
  const runtime = context.openRuntime({ name: "run", level: "error", keepsFilesPrivate: true });
  const { host, port } = scope.use(await openDrpcProxy(runtime, () => connect(context)));
  const copy = `${getLabHome()}/run-${runtime.processes.pid}.yaml`;
  // Appending works because the last duplicate key wins.
  const text = `${await readUserTextIfExists(runtime.fs, file)}\ndrpc.servers: [${host}]\ndrpc.port: ${port}\n`;
  await runtime.fs.writeFile(copy, Buffer.from(text));
  scope.defer(() => runtime.fs.remove(copy));
  return copy;
}

async function connect(context: CommandContext): Promise<DRPCClient> {
  const { runtime, conf } = await openClientFrom(context, {}, "drpc-call");
  return new DRPCClient(listDrpcServers(conf), undefined, { runtime });
}
