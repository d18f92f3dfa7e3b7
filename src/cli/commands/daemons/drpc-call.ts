/** `storm-lab drpc call` calls a function once and prints the result. */

import { loopbackAddress, type Runtime } from "../../../runtime/index.ts";
import type { DRPCServerAddress } from "../../../storm/client/index.ts";
import type { StormConf } from "../../../storm/conf/index.ts";
import type { CommandContext, OptionSpec } from "../../command.ts";
import { defineCommand, type OptionsInput } from "../../define-command.ts";
import { badOptionError, integer } from "../shared/option-values.ts";
import { clientOptions, openClient, parseConfSource, readConf } from "../shared/storm-conf.ts";
import { printResult, warn } from "../shared/texts.ts";

const defaultTimeoutSecs = 60;

/** The options of all commands that call a function. */
export const callOptions = [
  {
    flags: "--server <host:port>",
    summary: {
      en: "a DRPC server (repeatable; default: drpc.servers in storm.yaml, or this machine)",
      zh: "DRPC 服务器；可以多次使用；默认用 storm.yaml 的 drpc.servers，没有则用本机",
    },
    repeatable: true,
  },
  {
    flags: "--timeout <seconds>",
    type: integer(1),
    summary: { en: "how long to wait for the response (default: 60)", zh: "等待结果的秒数；默认 60" },
  },
  ...clientOptions,
] as const satisfies readonly OptionSpec[];

export const drpcCallCommand = defineCommand({
  name: "call",
  examples: [
    ["drpc call exclamation hello", { en: "prints hello!", zh: "打印 hello!" }],
    ["drpc call reach http://baidu.com --timeout 10", { en: "wait at most 10 seconds", zh: "最多等十秒" }],
  ],
  summary: { en: "call a function and print its result", zh: "调用一个函数并打印结果" },
  description: {
    en: `If there is no response within a few seconds, the command explains why. Without --timeout, it gives up when a \
response is no longer expected.`,
    zh: "如果几秒内没有响应，命令会说明原因。未指定 --timeout 时，会在预计无法得到响应时停止等待。",
  },
  args: [
    { name: "<function>", summary: { en: "function name", zh: "函数名" } },
    {
      name: "[arguments]",
      summary: { en: "the function's argument (default: an empty string)", zh: "函数的参数；省略时为空字符串" },
    },
  ],
  options: callOptions,
  run: async (context, input) => {
    const functionName = input.args.function;
    const args = input.args.arguments ?? "";
    const timeoutMs = parseTimeoutMs(input);
    const { callFunction } = await import("../../../storm/client/index.ts");
    const opened = await openServers(context, input, "drpc-call");
    const { runtime, servers } = opened;
    let conf: Promise<StormConf | null> | undefined;
    const beganMs = runtime.clock.monotonicMs();
    const result = await callFunction({
      ...{ runtime, servers, functionName, args, timeoutMs },
      waitsForTimeout: input.options.timeout !== undefined,
      signal: context.interrupted,
      findConf: () => (conf ??= findClusterConf(context, input, opened)),
      onWait: ({ messages: { what } }) =>
        warn(context, { en: `${what.en}; still waiting`, zh: `${what.zh}；继续等待` }),
    });
    const tookMs = Number((runtime.clock.monotonicMs() - beganMs).toFixed(3));
    printResult(context, { function: functionName, arguments: args, result, tookMs }, `${result}\n`);
  },
});

export function parseTimeoutMs({ options }: OptionsInput<(typeof callOptions)[number]>): number {
  return (options.timeout ?? defaultTimeoutSecs) * 1000;
}

/** Returns the configuration of the user's cluster, or null if `--server` names a server outside that cluster. */
async function findClusterConf(
  context: CommandContext,
  input: OptionsInput<(typeof callOptions)[number]>,
  { runtime, servers, conf: known }: Servers,
): Promise<StormConf | null> {
  if (known !== undefined) return known;
  const { listDrpcServers } = await import("../../../storm/client/index.ts");
  // Best effort: a call with --server needs no cluster.
  const conf = await readConf(context, runtime, parseConfSource(input), "client").catch(() => null);
  const format = ({ host, port }: DRPCServerAddress) => `${host === "localhost" ? loopbackAddress : host}:${port}`;
  const own = conf === null ? [] : listDrpcServers(conf).map(format);
  return servers.every((server) => own.includes(format(server))) ? conf : null;
}

interface Servers {
  readonly runtime: Runtime;
  readonly servers: readonly DRPCServerAddress[];
  /** The configuration that lists the servers. Absent if the command line names them. */
  readonly conf?: StormConf;
}

/** Connects to the DRPC servers from the command line, else from the configuration, else on this machine. */
export async function openServers(
  context: CommandContext,
  input: OptionsInput<(typeof callOptions)[number]>,
  name: string,
): Promise<Servers> {
  const { listDrpcServers, drpcPort } = await import("../../../storm/client/index.ts");
  const named = input.options.server;
  if (named.length > 0) {
    const servers = named.map((server) => parseAddress(server, drpcPort));
    return { runtime: context.openRuntime({ name, level: "error" }), servers };
  }
  const { runtime, conf } = await openClient(context, input, name);
  const servers = listDrpcServers(conf);
  return {
    runtime,
    conf,
    servers: servers.length > 0 ? servers : [{ host: "localhost", port: conf.getNumber("drpc.port") }],
  };
}

function parseAddress(server: string, port: number): DRPCServerAddress {
  const colon = server.lastIndexOf(":");
  if (colon < 0) return { host: server, port };
  const number = Number(server.slice(colon + 1));
  const host = server.slice(0, colon);
  if (host !== "" && Number.isInteger(number) && number > 0 && number < 65_536) return { host, port: number };
  throw badOptionError("--server", server, { en: "HOST or HOST:PORT", zh: "HOST 或 HOST:PORT" });
}
