/** Does the work of `storm-lab local APP.jar CLASS`: it runs the program on this machine, in Apache Storm's own local mode. */
import { apacheStormVersion, jarProcess, launcherClass, writeLauncher } from "../../../../provision/index.ts";
import { classesInJar } from "../../../code/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { clusterHome } from "../cluster/place.ts";
import { type Load, runLocal } from "../local/run-local.ts";
import { javaFor } from "./bytecode.ts";
import { requireClass } from "./jar-errors.ts";
import { javaOptions } from "./java-program.ts";
import { JavaProgram } from "./local-run.ts";
import { programFailed } from "./program-failure.ts";
import { readStormVersion, stormAsked, stormHome } from "./storm-home.ts";

/** Storm counts only some of the tuples by default, and tells the counts once a minute. */
const exactNumbers = ["topology.stats.sample.rate=1.0", "executor.metrics.frequency.secs=1"];

export async function localJar(context: CommandContext, { rest }: CommandInput, jar: string): Promise<void> {
  let program: JavaProgram | null = null;
  const load: Load = async (screen) => {
    const runtime = context.openRuntime({ name: "local", level: "error", keepsFilesPrivate: true });
    const classes = await classesInJar(runtime.fs, jar);
    const [mainClass, args] = [requireClass("local", jar, rest, new Set(classes.keys())), rest.slice(1)];
    const storm = stormAsked(undefined, apacheStormVersion);
    const java = await javaFor(runtime, new Map([[jar, classes]]), mainClass, null, storm);
    const home = await stormHome(context, runtime, storm);
    const launcher = await writeLauncher(runtime, clusterHome());
    const stormVersion = (await readStormVersion(runtime, home)) ?? apacheStormVersion;
    screen.note(screen.say("startsStorm", { program: mainClass }));
    program = new JavaProgram({
      runtime,
      java,
      argsWith: (flags) =>
        jarProcess({
          ...{ home, library: "lib", launcher, jar, jars: [], artifacts: {}, config: null, overrides: exactNumbers },
          flags: [...javaOptions(process.env.STORM_JAR_JVM_OPTS), ...flags],
          mainClass: "org.apache.storm.LocalCluster",
          args: [launcherClass, ...rest],
        }).args,
      onOutput: screen.printed,
      onOpenPort: (port) => screen.note(`! ${screen.say("opensZooKeeper", { port })}`),
      failed: (code, errors) => programFailed({ command: "local", jar, mainClass, args, stormVersion }, code, errors),
    });
    return program.run();
  };
  try {
    await runLocal(context, { file: jar, args: rest, workers: 1 }, load);
  } finally {
    // Ctrl-C may come before there is a topology.
    await (program as JavaProgram | null)?.stop();
  }
}
