/**
 * A local proxy through which a Java program reaches nimbus. It is needed if nimbus's host name resolves only on the
 * nodes, or if the cluster is reachable only through storm-lab's SSH forwarding. The proxy also passes each submission
 * through a `SubmissionGate`.
 */

import { isUtf8 } from "node:buffer";
import type { JavaContext } from "../../../java/index.ts";
import { type Handlers, serveThrift } from "../../../network/rpc/index.ts";
import { Nimbus } from "../../../platform/wire/thrift/index.ts";
import { type Runtime, readUserTextIfExists } from "../../../runtime/index.ts";
import type { NimbusClient } from "../../client/index.ts";
import type { JavaEvent } from "./events.ts";
import type { GateContext, GateOptions, SubmissionGate } from "./submission-gate.ts";

export interface ProxyContext extends JavaContext<JavaEvent>, Pick<GateContext, "savepoints"> {
  readonly client: NimbusClient;
  /** Stops the program with SIGTERM, and cancels waiting for a free name or for slots. */
  readonly signal: AbortSignal;
  /** The client's storm.yaml. Null means that there is none. */
  readonly confFile: string | null;
  /** True if the cluster is reachable through the runtime's sockets, but not directly from Java. */
  readonly isForwarded: boolean;
  /** Opens a runtime whose files only their owner can read, because a copy of storm.yaml may hold passwords. */
  readonly openPrivateRuntime: () => Runtime;
}

export interface ProxyOptions extends GateOptions {
  /** `KEY=VALUE` overrides for storm.yaml, as with Storm's `-c`. Default: none. */
  readonly overrides?: readonly string[];
}

interface NimbusProxy extends AsyncDisposable {
  /** The storm.yaml for the program. Null means Storm's defaults. */
  readonly config: string | null;
  readonly overrides: readonly string[];
}

const host = "127.0.0.1";
/** Far above nimbus's default, so that nimbus applies its own limit, and discards the upload of a call it refuses. */
const frameBytesMin = 32 * 1024 * 1024;

/** Overriding these keys would make the program bypass the proxy. */
const addressOverride = /^nimbus\.(seeds|thrift\.port)=/;

/** Starts no proxy if nimbus is directly reachable and the gate is not needed. `labHome` must exist. */
export async function openNimbusProxy(
  context: ProxyContext,
  gate: SubmissionGate,
  { overrides = [] }: ProxyOptions,
): Promise<NimbusProxy> {
  const { confFile: file, isForwarded, labHome } = context;
  const { conf, calls } = context.client;
  const names = conf.get("storm-lab.client.hosts") as object;
  const isDirect = file === null || (Object.keys(names).length === 0 && !isForwarded);
  const runtime = context.openPrivateRuntime();
  // Java reads only UTF-8, so it needs the copy of a file in another encoding.
  const isReadable = file === null || isUtf8(await runtime.fs.readFile(file));
  if (isDirect && isReadable && !gate.isNeeded)
    return { config: file, overrides, [Symbol.asyncDispose]: async () => {} };
  const passed = Object.entries(calls).map(([name, call]) => [name, (args: never) => call(args)] as const);
  const handlers: Handlers<typeof Nimbus.methods> = {
    ...Object.fromEntries(passed),
    // StormSubmitter asks whether the name is free, uploads the jar, and submits.
    isTopologyNameAllowed: ({ name }) => gate.isNameAllowed(name),
    submitTopology: (args) => gate.submit(args, calls.submitTopology),
    submitTopologyWithOpts: (args) => gate.submit(args, calls.submitTopologyWithOpts),
    getLeader: async () => ({ ...(await calls.getLeader()), host, port: server.port }),
  };
  const limits = { maxFrameBytes: Math.max(frameBytesMin, conf.getNumber("nimbus.thrift.max_buffer_size")) };
  const server = await serveThrift({ runtime, host, port: 0, service: Nimbus, handlers, limits });
  const config = `${labHome}/submit-${runtime.processes.pid}.yaml`;
  // Appending works because the last duplicate key wins.
  const seeds = `\nnimbus.seeds: [${host}]\nnimbus.thrift.port: ${server.port}\n`;
  const text = file === null ? "" : await readUserTextIfExists(runtime.fs, file);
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
