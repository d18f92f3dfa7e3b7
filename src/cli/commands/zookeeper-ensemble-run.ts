/** Does the work of `storm-lab zookeeper ensemble` and its subcommands. */
import { resolve as absolute } from "node:path";
import {
  connectString,
  type EnsembleLayout,
  lastWordsIn,
  layoutEnsemble,
  readEnsemble,
  requireFreePorts,
  runningPid,
  type Seat,
  type ServerStatus,
  serversMax,
  startSeat,
  statusOf,
  stopSeat,
  writeEnsemble,
} from "../../../provision/index.ts";
import { exitCodes, ownCommand, pause, type Runtime, StormLabError, shellWord } from "../../base/index.ts";
import type { CommandContext, CommandInput } from "../command.ts";
import { wholeNumber } from "./option-values.ts";
import { answer, type CommandSay, commandSay, tellPerson } from "./texts.ts";

/**
 * Writes the files if they do not exist, and starts the servers that do not run. Then it stays in the foreground, or returns if
 * `--background` is given.
 */
export async function runEnsemble(context: CommandContext, { options }: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const dir = absolute(String(options.dir ?? "."));
  const count = wholeNumber("--servers", options.servers, 1, serversMax);
  const portBase = options.portBase === undefined ? null : wholeNumber("--port-base", options.portBase, 1023, 65_500);
  const tickTimeMs = wholeNumber("--tick-time", options.tickTime, 10, 60_000);
  const wanted = layoutEnsemble(dir, count, { portBase, tickTimeMs });
  const found = await readEnsemble(runtime, dir);
  if (found !== null) requireSame(found, wanted);
  const layout = found ?? wanted;
  const idle = await stoppedSeats(runtime, layout.seats);
  await requireFreePorts(runtime, idle);
  if (found === null) await writeEnsemble(runtime, layout, ownCommand());
  say(context, found === null ? "wroteServers" : "foundServers", { count, folder: `${dir}/zk-cluster` });
  const background = options.background === true;
  for (const seat of idle) await startSeat(runtime, seat, background);
  try {
    await awaitQuorum(context, runtime, layout, layout.seats);
    await report(context, runtime, layout);
    if (!background) await stayInFront(context, runtime, layout, idle);
  } catch (error) {
    for (const seat of idle) await stopSeat(runtime, seat);
    throw error;
  }
}

export async function runEnsembleStart(context: CommandContext, input: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const { layout, seats } = await chosenSeats(runtime, input);
  const idle = await stoppedSeats(runtime, seats);
  await requireFreePorts(runtime, idle);
  for (const seat of idle) await startSeat(runtime, seat, true);
  await awaitQuorum(context, runtime, layout, seats);
  await report(context, runtime, layout);
}

export async function runEnsembleStop(context: CommandContext, input: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const { layout, seats } = await chosenSeats(runtime, input);
  await Promise.all(
    seats.map(async (seat) => {
      const ran = await stopSeat(runtime, seat);
      say(context, ran ? "serverStopped" : "serverDidNotRun", { id: seat.id });
    }),
  );
  if (context.globals.output !== "text") await report(context, runtime, layout);
}

export async function runEnsembleStatus(context: CommandContext, input: CommandInput): Promise<void> {
  const runtime = openRuntime(context);
  const { layout } = await chosenSeats(runtime, input);
  await report(context, runtime, layout);
}

const quorumPatienceMs = 60_000;
const quorumPollMs = 100;
/** How often the command looks at its servers' roles. */
const frontPollMs = 500;

function openRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "zookeeper-ensemble", level: "error", keepsFilesPrivate: true });
}

/** Resolves when a majority of the ensemble serves, and every one of `seats` either belongs to it or is still starting. */
async function awaitQuorum(
  context: CommandContext,
  runtime: Runtime,
  layout: EnsembleLayout,
  seats: readonly Seat[],
): Promise<void> {
  const deadlineMs = runtime.clock.monotonicMs() + quorumPatienceMs;
  for (;;) {
    const states = await statesOf(runtime, layout);
    const ended = seats.find((seat) => states.some(({ id, role }) => role === "stopped" && seat.id === id));
    if (ended !== undefined) throw await startFailed(runtime, ended);
    const running = states.filter(({ role }) => role !== "stopped").length;
    const serving = states.filter(({ role }) => role !== "stopped" && role !== "looking");
    const leads = serving.some(({ role }) => role === "leader" || role === "standalone");
    if (leads && serving.length === running) return;
    // Less than a majority runs, so waiting cannot help. The user must start the other servers.
    if (running <= layout.seats.length / 2) return;
    if (context.interrupted.aborted) return;
    if (runtime.clock.monotonicMs() > deadlineMs) throw noQuorum(states);
    await pause(runtime.timers, quorumPollMs);
  }
}

/** Prints every change of a role until Ctrl-C, or until the last server has ended. */
async function stayInFront(
  context: CommandContext,
  runtime: Runtime,
  layout: EnsembleLayout,
  started: readonly Seat[],
): Promise<void> {
  say(context, "ctrlCStops");
  let before = await statesOf(runtime, layout);
  while (!context.interrupted.aborted) {
    await pause(runtime.timers, frontPollMs, context.interrupted);
    const now = await statesOf(runtime, layout);
    for (const [index, server] of now.entries()) {
      if (server.role !== before[index]?.role) answer(context, server, lineOf(context, server));
    }
    before = now;
    if (now.every(({ role }) => role === "stopped")) return;
  }
  await Promise.all(started.map((seat) => stopSeat(runtime, seat)));
}

async function report(context: CommandContext, runtime: Runtime, layout: EnsembleLayout): Promise<void> {
  const states = await statesOf(runtime, layout);
  const lines = states.map((server) => lineOf(context, server));
  const connect = commandSay(context)("connectTo", { servers: connectString(layout.seats) });
  answer(context, states, `${lines.join("")}${connect}\n`);
}

function lineOf(context: CommandContext, { id, role, pid, client }: ServerStatus): string {
  const words = commandSay(context);
  const place = pid === null ? words("clientPort", { port: client }) : words("clientPortOf", { port: client, pid });
  return `${words(role === "stopped" ? "serverIsStopped" : role, { id, place })}\n`;
}

function say(context: CommandContext, ...words: Parameters<CommandSay>): void {
  tellPerson(context, `${commandSay(context)(...words)}\n`);
}

function statesOf(runtime: Runtime, { seats }: EnsembleLayout): Promise<ServerStatus[]> {
  return Promise.all(seats.map((seat) => statusOf(runtime, seat)));
}

async function stoppedSeats(runtime: Runtime, seats: readonly Seat[]): Promise<Seat[]> {
  const pids = await Promise.all(seats.map((seat) => runningPid(runtime, seat)));
  return seats.filter((_, index) => pids[index] === null);
}

async function chosenSeats(
  runtime: Runtime,
  { args, options }: CommandInput,
): Promise<{ layout: EnsembleLayout; seats: Seat[] }> {
  const dir = absolute(String(options.dir ?? "."));
  const layout = await readEnsemble(runtime, dir);
  if (layout === null) throw noEnsemble(dir);
  if (args.server === undefined) return { layout, seats: [...layout.seats] };
  const id = wholeNumber("server", args.server, 1, serversMax);
  const seats = layout.seats.filter((seat) => seat.id === id);
  if (seats.length === 0) throw noEnsemble(dir, id);
  return { layout, seats };
}

function requireSame(found: EnsembleLayout, wanted: EnsembleLayout): void {
  const ports = (layout: EnsembleLayout) =>
    JSON.stringify(layout.seats.map((seat) => [seat.clientPort, seat.quorumPort, seat.electionPort]));
  if (ports(found) === ports(wanted)) return;
  throw new StormLabError({
    code: "SL-ZK-ENSEMBLE-EXISTS",
    what: {
      en: `${found.dir}/zk-cluster holds another ensemble: ${found.seats.length} servers, clients at ${connectString(found.seats)}`,
      zh: `${found.dir}/zk-cluster 里是另一个集群：${found.seats.length} 台服务器，客户端地址 ${connectString(found.seats)}`,
    },
    why: {
      en: "its servers, ports or both differ from what was asked for, and it may hold data",
      zh: "它的服务器数或端口与要求的不同，而且里面可能有数据",
    },
    hint: {
      en: `storm-lab zookeeper ensemble start --dir ${shellWord(found.dir)}   starts that one; or choose another folder with --dir`,
      zh: `storm-lab zookeeper ensemble start --dir ${shellWord(found.dir)}   会启动它；或用 --dir 换一个文件夹`,
    },
    exitCode: exitCodes.conflict,
  });
}

function noEnsemble(dir: string, id?: number): StormLabError {
  const there = shellWord(dir);
  return new StormLabError({
    code: "SL-ZK-ENSEMBLE-NONE",
    what:
      id === undefined
        ? { en: `there is no ensemble under ${dir}`, zh: `${dir} 下没有 ZooKeeper 集群` }
        : { en: `the ensemble under ${dir} has no server ${id}`, zh: `${dir} 下的 ZooKeeper 集群没有服务器 ${id}` },
    why: {
      en: "its folder zk-cluster has no zoo.cfg for it",
      zh: "那里的 zk-cluster 文件夹里没有对应的 zoo.cfg",
    },
    hint:
      id === undefined
        ? {
            en: `storm-lab zookeeper ensemble --dir ${there}   makes one`,
            zh: `storm-lab zookeeper ensemble --dir ${there}   会创建一个`,
          }
        : `storm-lab zookeeper ensemble status --dir ${there}`,
    exitCode: exitCodes.noCluster,
  });
}

async function startFailed(runtime: Runtime, { id, outputFile }: Seat): Promise<StormLabError> {
  const { what, why, hint } = await lastWordsIn(runtime, outputFile);
  return new StormLabError({
    code: "SL-ZK-ENSEMBLE-START",
    what: { en: `server ${id} ended while it started: ${what}`, zh: `服务器 ${id} 启动时退出了：${what}` },
    why,
    hint: hint ?? { en: `read ${outputFile}`, zh: `查看 ${outputFile}` },
    exitCode: exitCodes.preflight,
  });
}

function noQuorum(states: readonly ServerStatus[]): StormLabError {
  const roles = states.map(({ id, role }) => `server ${id} ${role}`).join(", ");
  return new StormLabError({
    code: "SL-ZK-ENSEMBLE-QUORUM",
    what: {
      en: `no majority of the ZooKeeper servers works after ${quorumPatienceMs / 1000} s: ${roles}`,
      zh: `${quorumPatienceMs / 1000} 秒后仍没有多数服务器可用：${roles}`,
    },
    why: { en: "the servers run but do not agree on a leader", zh: "服务器在运行，但没有选出同一个 leader" },
    hint: {
      en: "tail zk-cluster/*/logs/zookeeper.out   in the ensemble's folder shows the logs",
      zh: "tail zk-cluster/*/logs/zookeeper.out   在 ZooKeeper 集群的文件夹里运行，查看日志",
    },
    exitCode: exitCodes.deadline,
  });
}
