/** Shows what `storm-lab submit` says after nimbus has taken a topology: what runs where, and what to do next. */
import { pause, type Runtime, shellWord, visibleText } from "../../base/index.ts";
import type { NimbusClient, UploadProgress } from "../../client/index.ts";
import { translateScheduling } from "../../language/index.ts";
import type { ExecutorSummary, TopologyInfo } from "../../wire/thrift/index.ts";
import type { CommandContext, CommandInput } from "../command.ts";
import { commandSay, tellPerson } from "./texts.ts";

/** The maximum time until every executor has a slot. */
const placedWithinMs = 30_000;
/** The maximum time once nimbus has given a reason why there is no slot, since the reason will not change soon. */
const refusedWithinMs = 3000;
const placedPollMs = 200;
const uploadBarColumns = 30;

/**
 * Waits until the executors have slots, and returns nimbus' description of the topology. If the time runs out, it returns the last
 * description.
 */
export async function placed(
  { interrupted }: Pick<CommandContext, "interrupted">,
  runtime: Runtime,
  client: NimbusClient,
  name: string,
): Promise<TopologyInfo> {
  const startMs = runtime.clock.monotonicMs();
  for (;;) {
    const info = await client.calls.getTopologyInfoByName({ name });
    const patienceMs = (info.sched_status ?? "") === "" ? placedWithinMs : refusedWithinMs;
    const late = runtime.clock.monotonicMs() - startMs >= patienceMs;
    if (info.executors.length > 0 || late || interrupted.aborted) return info;
    await pause(runtime.timers, placedPollMs);
  }
}

/** `cluster` is what people call it. `bytes` is the size of the code. `info` is null when it was not waited for. */
export function tellSubmitted(
  context: CommandContext,
  cluster: string,
  name: string,
  bytes: number,
  info: TopologyInfo | null,
): void {
  const { globals, stdout } = context;
  const workers = info === null ? [] : workersOf(info.executors);
  if (globals.output !== "text") {
    const { id = null, status = null, sched_status: scheduling = null } = info ?? {};
    stdout.write(`${JSON.stringify({ name, cluster, id, status, scheduling, codeBytes: bytes, workers })}\n`);
    return;
  }
  const say = commandSay(context);
  const size = Math.ceil(bytes / 1024);
  stdout.write(
    `${info === null ? say("submitted", { name, size, cluster }) : say("submittedAs", { name, size, cluster, id: info.id })}\n`,
  );
  for (const { place, executors } of workers) stdout.write(`  ${place}  ${executors.join("  ")}\n`);
  const scheduling = translateScheduling(info?.sched_status ?? "", context.globals.language);
  if (info !== null && workers.length === 0)
    stdout.write(`  ${say("noWorkers", { reason: scheduling || say("notPlaced") })}\n`);
  else if (info?.sched_status?.includes("The scheduler ")) stdout.write(`  ! ${visibleText(scheduling)}\n`);
}

function workersOf(executors: readonly ExecutorSummary[]): { readonly place: string; readonly executors: string[] }[] {
  const sorted = executors.toSorted((a, b) => a.executor_info.task_start - b.executor_info.task_start);
  const textOf = ({ component_id, executor_info: { task_start, task_end } }: ExecutorSummary) =>
    `${component_id}[${task_start}-${task_end}]`;
  const places = [...Map.groupBy(sorted, ({ host, port }) => `${host}:${port}`)];
  return places.sort(([a], [b]) => (a < b ? -1 : 1)).map(([place, own]) => ({ place, executors: own.map(textOf) }));
}

export function tellNext(context: CommandContext, topology: string, { config }: CommandInput["options"]): void {
  // `status` looks at a cluster that `up` made.
  const words = ["list", ...(config === undefined ? ["status"] : []), `kill ${shellWord(topology)} -w 0`];
  const commands = words.map((word) => `storm-lab ${word}`).join("   ");
  tellPerson(context, `\n${commandSay(context)("next")}  ${context.hint(commands)}\n`);
}

/** Draws a progress bar on a terminal, and removes it when everything is sent. Elsewhere it prints nothing. */
export function uploadBar(context: CommandContext): UploadProgress {
  const { globals, stderr } = context;
  const say = commandSay(context);
  if (!stderr.interactive || globals.output !== "text") return () => {};
  return (sent, total) => {
    const share = total === 0 ? 1 : sent / total;
    const full = Math.round(share * uploadBarColumns);
    const bar = (globals.ascii ? "#" : "█").repeat(full).padEnd(uploadBarColumns);
    const text = say("uploading", { bar, sent: Math.ceil(sent / 1024), total: Math.ceil(total / 1024) });
    stderr.write(sent === total ? "\r\u001b[K" : `\r${text}`);
  };
}
