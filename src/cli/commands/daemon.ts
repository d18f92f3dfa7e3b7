/** Runs a daemon in the foreground, until Ctrl-C or SIGTERM, or until it cannot go on. */

import { existsSync } from "node:fs";
import { findAllowList, type Runtime, releaseMemory, waitForAbort } from "../../runtime/index.ts";
import type { StormConf } from "../../storm/conf/index.ts";
import type { CommandContext } from "../command.ts";
import type { PidFileInput } from "./pid-file.ts";
import { withPidFile } from "./pid-file.ts";
import { releaseMemoryWhenIdle } from "./release-memory.ts";
import type { ConfInput } from "./storm-conf.ts";
import { listDaemonConfFiles, parseConfSource, readConf } from "./storm-conf.ts";
import { getCommandTranslator, printResult } from "./texts.ts";

interface RunningDaemon {
  /** The ports that it listens on. They matter if it has chosen them itself. */
  readonly ports?: Readonly<Record<string, number>>;
  /** Rejects when the daemon cannot go on. */
  readonly ended: Promise<void>;
  stop(): Promise<void>;
}

/** These daemons also work with Apache Storm, which honours keys that storm-lab's own engine does not. */
const apacheCompatibleDaemons: ReadonlySet<string> = new Set(["ui", "drpc"]);

export async function runDaemon(
  context: CommandContext,
  input: ConfInput & PidFileInput & { readonly options: { readonly standalone?: boolean } },
  name: string,
  start: (runtime: Runtime, conf: StormConf) => Promise<RunningDaemon>,
  /** Each is `key=value`. They override storm.yaml, and the user's `-c` overrides them. */
  presets: readonly string[] = [],
): Promise<void> {
  const { config } = input.options;
  const files = config === undefined ? listDaemonConfFiles(process.env).filter(existsSync) : [config];
  const [allowList] = files.map(findAllowList);
  const runtime = context.openRuntime({ name, keepsFilesPrivate: true, allowList });
  const role = input.options.standalone ? "standalone" : "daemon";
  return withPidFile(runtime, input, async () => {
    const source = parseConfSource(input);
    const overrides = [...presets, ...(source.overrides ?? [])];
    const conf = await readConf(
      context,
      runtime,
      { ...source, overrides },
      role,
      apacheCompatibleDaemons.has(name) ? `${name}.` : "",
    );
    const running = await start(runtime, conf);
    const data = { daemon: name, pid: runtime.processes.pid, ...running.ports };
    printResult(context, data, `${getCommandTranslator(context)("daemonRuns", { name })}\n`);
    releaseMemoryWhenIdle(runtime, releaseMemory, false);
    try {
      await Promise.race([running.ended, waitForAbort(context.interrupted)]);
    } finally {
      await running.stop();
    }
  });
}
