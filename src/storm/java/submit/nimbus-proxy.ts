/**
 * Lets a Java program on this machine reach nimbus. Nimbus tells clients the name of its host, which only the nodes may
 * know; and only storm-lab's own sockets reach a cluster through SSH. Then a server on this machine passes on what the
 * program says. That server also replaces topologies, since only the program knows their names.
 */

import type { JavaContext } from "../../../java/index.ts";
import { type Handlers, serveThrift } from "../../../network/rpc/index.ts";
import { Nimbus } from "../../../platform/wire/thrift/index.ts";
import { type Runtime, readTextIfExists } from "../../../runtime/index.ts";
import type { NimbusClient } from "../../client/index.ts";
import { canReplace, killForReplacement, type ReplaceFilter } from "../../submit/index.ts";
import type { JavaEvent } from "./events.ts";

export interface ProxyContext extends JavaContext<JavaEvent> {
  readonly client: NimbusClient;
  /** Ends the program with SIGTERM, and the waits for a name and for slots. */
  readonly signal: AbortSignal;
  /** The client's storm.yaml. Null means that there is none. */
  readonly confFile: string | null;
  /** True means that only the runtime's sockets reach the cluster, and those of Java do not. */
  readonly isForwarded: boolean;
  /** Opens a runtime whose files only their owner can read, since a copy of storm.yaml may hold passwords. */
  readonly openPrivateRuntime: () => Runtime;
}

export interface ProxyOptions {
  /** `KEY=VALUE`, as Storm's `-c` has them; each overrides storm.yaml. Default: none. */
  readonly overrides?: readonly string[];
  /** Decides whether a running topology of the same name is killed. Default: the program fails then. */
  readonly replace?: ReplaceFilter | undefined;
}

interface NimbusProxy extends AsyncDisposable {
  /** The storm.yaml for the program. Null means Storm's defaults. */
  readonly config: string | null;
  /** The overrides for the program. */
  readonly overrides: readonly string[];
}

const host = "127.0.0.1";

/** Overrides of these keys would lead the program past the proxy. */
const addressOverride = /^nimbus\.(seeds|thrift\.port)=/;

/** Starts no server if the program reaches nimbus by itself, and replaces nothing. `labHome` must exist. */
export async function openNimbusProxy(
  context: ProxyContext,
  { overrides = [], replace }: ProxyOptions,
): Promise<NimbusProxy> {
  const { confFile: file, isForwarded, labHome } = context;
  const { conf, calls } = context.client;
  const names = conf.get("storm-lab.client.hosts") as object;
  const isDirect = file === null || (Object.keys(names).length === 0 && !isForwarded);
  if (isDirect && replace === undefined) return { config: file, overrides, [Symbol.asyncDispose]: async () => {} };
  const runtime = context.openPrivateRuntime();
  const passed = Object.entries(calls).map(([name, call]) => [name, (args: never) => call(args)] as const);
  const handlers: Handlers<typeof Nimbus.methods> = {
    ...Object.fromEntries(passed),
    ...createReplaceHandlers(context, replace),
    getLeader: async () => ({ ...(await calls.getLeader()), host, port: server.port }),
  };
  const limits = { maxFrameBytes: conf.getNumber("nimbus.thrift.max_buffer_size") };
  const server = await serveThrift({ runtime, host, port: 0, service: Nimbus, handlers, limits });
  const config = `${labHome}/submit-${runtime.processes.pid}.yaml`;
  // The last one of two equal keys counts.
  const seeds = `\nnimbus.seeds: [${host}]\nnimbus.thrift.port: ${server.port}\n`;
  const text = file === null ? "" : await readTextIfExists(runtime.fs, file);
  await runtime.fs.writeFile(config, Buffer.from(`${text}${seeds}`));
  return {
    config,
    overrides: overrides.filter((override) => !addressOverride.test(override)),
    [Symbol.asyncDispose]: async () => {
      await runtime.fs.remove(config);
      await server.close();
    },
  };
}

/**
 * StormSubmitter asks whether the name is free, uploads the jar, and submits.
 * The old topology is killed just before the last step.
 */
function createReplaceHandlers(context: ProxyContext, filter?: ReplaceFilter): Handlers<typeof Nimbus.methods> {
  const { client } = context;
  const { calls } = client;
  const freeName = async (name: string): Promise<void> => {
    if (await canReplace(client, name, filter)) await killForReplacement(context, name);
  };
  return {
    isTopologyNameAllowed: async ({ name }) =>
      (await canReplace(client, name, filter)) || calls.isTopologyNameAllowed({ name }),
    submitTopology: (args) => freeName(args.name).then(() => calls.submitTopology(args)),
    submitTopologyWithOpts: (args) => freeName(args.name).then(() => calls.submitTopologyWithOpts(args)),
  };
}
