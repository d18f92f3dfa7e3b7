/** `storm-lab drpc bench` measures the throughput and client-side latency of a DRPC function. */

import { exitCodes } from "../../../platform/base/index.ts";
import type { DRPCBenchmarkReport } from "../../../storm/client/index.ts";
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { type CommandTranslator, getCommandTranslator, printResult } from "../shared/texts.ts";
import { callOptions, openServers, parseTimeoutMs } from "./drpc-call.ts";

export const drpcBenchCommand = defineCommand({
  name: "bench",
  examples: [
    [
      "drpc bench --function exclamation --clients 8 --calls 1000",
      { en: "make 1000 calls from eight clients", zh: "八个客户端，一千次调用" },
    ],
  ],
  summary: {
    en: "measure the throughput and latency of a function",
    zh: "测量函数的吞吐量和延迟",
  },
  description: {
    en: "Each client uses its own connection and makes one call at a time.",
    zh: "每个客户端使用独立的连接，每次只发起一个调用。",
  },
  options: [
    {
      flags: "-f, --function <name>",
      summary: { en: "the function to call", zh: "要调用的函数" },
      default: "exclamation",
    },
    { flags: "-a, --arguments <text>", summary: { en: "the function's argument", zh: "参数" }, default: "hello" },
    {
      flags: "--clients <count>",
      type: integer(1),
      summary: { en: "the number of concurrent clients", zh: "同时调用的客户端数" },
      default: 32,
    },
    {
      flags: "--calls <count>",
      type: integer(1),
      summary: { en: "the total number of calls", zh: "调用总次数" },
      default: 10000,
    },
    {
      flags: "--seconds <count>",
      type: integer(1),
      summary: { en: "stop after this long, even if calls remain", zh: "到达此时间后停止，即使调用尚未完成" },
    },
    ...callOptions,
  ],
  run: async (context, input) => {
    const clientCount = input.options.clients;
    const callCount = input.options.calls;
    const seconds = input.options.seconds ?? Number.POSITIVE_INFINITY;
    const timeoutMs = parseTimeoutMs(input);
    const functionName = input.options.function;
    const { benchmarkDRPC } = await import("../../../storm/client/index.ts");
    const { runtime, servers } = await openServers(context, input, "drpc-bench");
    const translate = getCommandTranslator(context);
    const report = await benchmarkDRPC(runtime, {
      servers,
      functionName,
      args: input.options.arguments,
      clients: clientCount,
      calls: callCount,
      durationMs: seconds * 1000,
      timeoutMs,
      language: context.globals.language,
      signal: context.interrupted,
      onConnected: () =>
        context.stderr.write(`${translate("answers", { name: functionName, clients: clientCount })}\n`),
    });
    printResult(context, report, formatReport(report, translate));
    return Object.keys(report.failed).length === 0 ? exitCodes.done : exitCodes.partlyDone;
  },
});

function formatReport(
  { calls, callsPerSecond, p50Ms, p99Ms, maxMs, failed }: DRPCBenchmarkReport,
  t: CommandTranslator,
): string {
  const lines = [
    t("calls", { calls, rate: callsPerSecond }),
    t("latencies", { p50: p50Ms, p99: p99Ms, max: maxMs }),
    ...Object.entries(failed).map(([why, count]) => t("callsFailed", { count, why })),
  ];
  return lines.map((line) => `${line}\n`).join("");
}
