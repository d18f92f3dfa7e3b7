/** `storm-lab drpc bench` measures how many calls a second a function answers, and how long each takes for its clients. */
import { exitCodes, messageOf } from "../../base/index.ts";
import type { CommandSpec } from "../command.ts";
import { callOptions, openServers, timeoutMsOf } from "./drpc-call.ts";
import { wholeNumber, wholeNumberOf } from "./option-values.ts";
import { answer, type CommandSay, commandSay } from "./texts.ts";

export const drpcBenchCommand: CommandSpec = {
  name: "bench",
  examples: [
    [
      "drpc bench --function exclamation --clients 8 --calls 1000",
      { en: "eight clients, a thousand calls", zh: "八个客户端，一千次调用" },
    ],
  ],
  summary: {
    en: "call a function again and again: calls a second, and how long they take",
    zh: "反复调用一个函数：每秒多少次，每次多长时间",
  },
  description: {
    en: "Each client has a connection of its own and makes one call at a time.",
    zh: "每个客户端有自己的连接，一次只发一个调用。",
  },
  options: [
    {
      flags: "-f, --function <name>",
      summary: { en: "the function to call", zh: "调用哪个函数" },
      default: "exclamation",
    },
    { flags: "-a, --arguments <text>", summary: { en: "the function's argument", zh: "参数" }, default: "hello" },
    {
      flags: "--clients <count>",
      summary: { en: "clients that call at the same time", zh: "同时调用的客户端数" },
      default: "32",
    },
    {
      flags: "--calls <count>",
      summary: { en: "calls of all clients together", zh: "所有客户端一共调用多少次" },
      default: "10000",
    },
    {
      flags: "--seconds <count>",
      summary: { en: "stop after this time, even if calls are left", zh: "到这个时间就结束，不管还剩多少次调用" },
    },
    ...callOptions,
  ],
  run: async (context, input) => {
    const clientCount = wholeNumber("--clients", input.options.clients, 1);
    const callCount = wholeNumber("--calls", input.options.calls, 1);
    const seconds = wholeNumberOf("--seconds", input.options.seconds, 1) ?? Number.POSITIVE_INFINITY;
    const timeoutMs = timeoutMsOf(input);
    const functionName = String(input.options.function);
    const { DRPCClient } = await import("../../client/index.ts");
    const { runtime, servers } = await openServers(context, input, "drpc-bench");
    const { clock } = runtime;
    const signal = context.interrupted;
    const clients = Array.from({ length: clientCount }, () => new DRPCClient(servers, servers[0]?.port, { runtime }));
    const tookMs: number[] = [];
    const failures = new Map<string, number>();
    const args = String(input.options.arguments);
    const call = async (client: (typeof clients)[number]): Promise<void> => {
      const beganMs = clock.monotonicMs();
      try {
        await client.execute(functionName, args, { timeoutMs, signal });
        tookMs.push(clock.monotonicMs() - beganMs);
      } catch (error) {
        const told = messageOf(error);
        failures.set(told, (failures.get(told) ?? 0) + 1);
      }
    };
    try {
      // A client's first call makes its connection. If no server answers, the command ends here with that call's error.
      await clients[0]!.execute(functionName, args, { timeoutMs, signal });
      await Promise.all(clients.map((client) => client.execute(functionName, args, { timeoutMs, signal })));
      context.stderr.write(`${commandSay(context)("answers", { name: functionName, clients: clientCount })}\n`);
      let left = callCount;
      const beganMs = clock.monotonicMs();
      const endMs = beganMs + seconds * 1000;
      const run = async (client: (typeof clients)[number]): Promise<void> => {
        while (left-- > 0 && clock.monotonicMs() < endMs && !signal.aborted) await call(client);
      };
      await Promise.all(clients.map(run));
      const report = reportOf(tookMs, (clock.monotonicMs() - beganMs) / 1000, failures);
      answer(context, report, textOf(report, commandSay(context)));
    } finally {
      await Promise.all(clients.map((client) => client.close()));
    }
    return failures.size === 0 ? exitCodes.done : exitCodes.partlyDone;
  },
};

interface Report {
  readonly calls: number;
  readonly callsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  /** The number of failed calls by their message. */
  readonly failed: Readonly<Record<string, number>>;
}

function reportOf(tookMs: number[], seconds: number, failures: ReadonlyMap<string, number>): Report {
  tookMs.sort((a, b) => a - b);
  const at = (part: number) =>
    Number((tookMs[Math.min(tookMs.length - 1, Math.floor(tookMs.length * part))] ?? 0).toFixed(3));
  return {
    calls: tookMs.length,
    callsPerSecond: Math.round(tookMs.length / seconds),
    p50Ms: at(0.5),
    p99Ms: at(0.99),
    maxMs: at(1),
    failed: Object.fromEntries(failures),
  };
}

function textOf({ calls, callsPerSecond, p50Ms, p99Ms, maxMs, failed }: Report, say: CommandSay): string {
  const lines = [
    say("calls", { calls, rate: callsPerSecond }),
    say("latencies", { p50: p50Ms, p99: p99Ms, max: maxMs }),
    ...Object.entries(failed).map(([why, count]) => say("callsFailed", { count, why })),
  ];
  return lines.map((line) => `${line}\n`).join("");
}
