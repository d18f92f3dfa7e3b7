/** Runs `storm-lab local APP.jar CLASS`: it shows the run of the program that `prepareLocalJar` returns. */
import { type JavaProgram, parseJavaOptions, prepareLocalJar } from "../../../storm/java/local/index.ts";
import type { CommandContext } from "../../command.ts";
import { getClusterHome } from "../cluster/provision-context.ts";
import { printJavaSetupEvent } from "../java-output.ts";
import { type RunLoader, runLocal } from "./run-local.ts";

/** `argv` is the class with `main`, followed by its arguments. */
export async function runLocalJar(context: CommandContext, jar: string, argv: readonly string[]): Promise<void> {
  let program: JavaProgram | null = null;
  const load: RunLoader = async (screen) => {
    const runtime = context.openRuntime({ name: "local", level: "error", keepsFilesPrivate: true });
    const prepared = await prepareLocalJar(
      { runtime, labHome: getClusterHome(), onEvent: (event) => printJavaSetupEvent(context, event) },
      {
        jar,
        argv,
        stormHome: process.env.STORM_HOME,
        jvmOptions: parseJavaOptions(process.env.STORM_JAR_JVM_OPTS),
        onOutput: screen.printed,
        onOpenPort: (port) => screen.printNote(`! ${screen.t("opensZooKeeper", { port })}`),
      },
    );
    screen.printNote(screen.t("startsStorm", { program: prepared.mainClass }));
    program = prepared.program;
    return program.run();
  };
  try {
    await runLocal(context, { file: jar, args: argv, workers: 1 }, load);
  } finally {
    // Ctrl-C may come before there is a topology.
    await (program as JavaProgram | null)?.stop();
  }
}
