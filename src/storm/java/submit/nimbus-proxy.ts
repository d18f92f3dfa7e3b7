/**
 * Lets a Java program on this machine reach nimbus. Nimbus tells clients the name of its host, which only the nodes may know; and only
 * storm-lab's own sockets reach a cluster behind a jump host. Then a server on this machine passes on what the program says.
 */

import { type Handlers, serveThrift } from "../../../platform/rpc/index.ts";
import { Nimbus } from "../../../platform/wire/thrift/index.ts";
import { type Runtime, readTextIfExists } from "../../../runtime/index.ts";
import type { NimbusClient } from "../../client/index.ts";

/** How this machine reaches a cluster. */
export interface ClusterAccess {
  /** The client's storm.yaml. Null: there is none. */
  readonly confFile: string | null;
  /** True: only the runtime's sockets reach the cluster, and those of Java do not. */
  readonly isBehindJump: boolean;
  /** Opens a runtime whose files only their owner can read, since a copy of storm.yaml may hold passwords. */
  readonly openPrivateRuntime: () => Runtime;
}

interface NimbusProxy extends AsyncDisposable {
  /** The storm.yaml for the program. Null: Storm's defaults. */
  readonly config: string | null;
}

const host = "127.0.0.1";

/** Starts no server if the program reaches nimbus by itself. */
export async function openNimbusProxy(
  { conf, calls }: NimbusClient,
  access: ClusterAccess,
  labHome: string,
): Promise<NimbusProxy> {
  const { confFile: file, isBehindJump } = access;
  const names = conf.get("storm-lab.client.hosts") as object;
  if (file === null || (Object.keys(names).length === 0 && !isBehindJump))
    return { config: file, [Symbol.asyncDispose]: async () => {} };
  const runtime = access.openPrivateRuntime();
  const passed = Object.entries(calls).map(([name, call]) => [name, (args: never) => call(args)] as const);
  const handlers: Handlers<typeof Nimbus.methods> = {
    ...Object.fromEntries(passed),
    getLeader: async () => ({ ...(await calls.getLeader()), host, port: server.port }),
  };
  const limits = { maxFrameBytes: conf.getNumber("nimbus.thrift.max_buffer_size") };
  const server = await serveThrift({ runtime, host, port: 0, service: Nimbus, handlers, limits });
  const config = `${labHome}/submit-${runtime.processes.pid}.yaml`;
  // The last one of two equal keys counts.
  const seeds = `\nnimbus.seeds: [${host}]\nnimbus.thrift.port: ${server.port}\n`;
  await runtime.fs.writeFile(config, Buffer.from(`${await readTextIfExists(runtime.fs, file)}${seeds}`));
  return {
    config,
    [Symbol.asyncDispose]: async () => {
      await runtime.fs.remove(config);
      await server.close();
    },
  };
}
