/** Runs a daemon in the foreground until Ctrl-C, SIGTERM or a fatal error. */

import { existsSync } from "node:fs";
import { findAllowList, type RunningDaemon, type Runtime, releaseMemory } from "../../../runtime/index.ts";
import type { StormConf } from "../../../storm/conf/index.ts";
import type { CommandContext } from "../../command.ts";
import type { ConfInput } from "../shared/storm-conf.ts";
import { listDaemonConfFiles, parseConfSource, readConf } from "../shared/storm-conf.ts";
import { getCommandTranslator, printResult } from "../shared/texts.ts";
import { unlessInterrupted } from "./interrupted-start.ts";
import type { PidFileInput } from "./pid-file.ts";
import { withPidFile } from "./pid-file.ts";
import { releaseMemoryWhenIdle } from "./release-memory.ts";

interface ListeningDaemon extends RunningDaemon {
  /** The daemon's listening ports. Needed when the daemon chose them itself. */
  readonly ports?: Readonly<Record<string, number>>;
}

/** These daemons also work with Apache Storm, which honours keys that storm-lab's own engine does not. */
const apacheCompatibleDaemons: ReadonlySet<string> = new Set(["ui", "drpc"]);

export async function runDaemon(
  context: CommandContext,
  input: ConfInput & PidFileInput & { readonly options: { readonly standalone?: boolean } },
  name: string,
  start: (runtime: Runtime, conf: StormConf, signal: AbortSignal, onUse: () => void) => Promise<ListeningDaemon>,
  /** `key=value` settings that override storm.yaml. The user's `-c` overrides them in turn. */
  presets: readonly string[] = [],
): Promise<void> {
  const { config } = input.options;
  const files = config === undefined ? listDaemonConfFiles(process.env).filter(existsSync) : [config];
  const [allowList] = files.map(findAllowList);
  const runtime = context.openRuntime({ name, keepsFilesPrivate: true, allowList });
  const role = input.options.standalone ? "standalone" : "daemon";
  return withPidFile(runtime, input, async (onUse) => {
    const source = parseConfSource(input);
    const overrides = [...presets, ...(source.overrides ?? [])];
    const conf = await readConf(
      context,
      runtime,
      { ...source, overrides },
      role,
      apacheCompatibleDaemons.has(name) ? `${name}.` : "",
    );
    const running = await unlessInterrupted(context, start(runtime, conf, context.interrupted, onUse));
    if (running === null) return;
    const data = { daemon: name, pid: runtime.processes.pid, ...running.ports };
    printResult(context, data, `${getCommandTranslator(context)("daemonRuns", { name })}\n`);
    releaseMemoryWhenIdle(runtime, releaseMemory, false);
    try {
      await running.ended;
    } finally {
      await running.stop();
    }
  });
}
