/** Changes the options of a local run that has a debugger. This code is pure. */
import { breakpointSecsMax, debuggerConf, findJdwpOption, formatJdwpOption } from "../../conf/index.ts";
import type { LocalJarOptions } from "./local-jar.ts";

type Options = Pick<LocalJarOptions, "conf" | "jvmOptions" | "until">;

/** Storm's own LocalCluster has its daemons in the process that stands. */
const daemonConf = {
  "worker.max.timeout.secs": breakpointSecsMax,
  "storm.zookeeper.session.timeout": breakpointSecsMax * 1000,
};

/**
 * Returns the options that replace the user's, or null if the run has no debugger.
 * `port`: where Java waits for one. With null, the user's own option counts, also that for workers.
 */
export function planDebugging({ conf = {}, jvmOptions = [] }: Options, port: number | null): Options | null {
  const ofWorkers = findJdwpOption(conf["topology.worker.childopts"]);
  // A variable such as %ID% has a value only on a cluster.
  const own = findJdwpOption(jvmOptions) ?? (ofWorkers?.includes("%") ? undefined : ofWorkers);
  const agent = port === null ? own : formatJdwpOption(port);
  if (agent === undefined) return null;
  return {
    conf: { ...conf, ...debuggerConf, ...daemonConf },
    jvmOptions: [...jvmOptions.filter((option) => findJdwpOption(option) === undefined), agent],
    // A spout at a breakpoint looks idle, and a `main` that sleeps would kill the topology right after it.
    until: "ctrl-c",
  };
}
