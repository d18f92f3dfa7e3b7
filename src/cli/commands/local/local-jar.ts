/** Runs `storm-lab local APP.jar CLASS`: it shows the run of the program that `prepareLocalJar` returns. */
import { type JavaProgram, parseJavaOptions, prepareLocalJar } from "../../../storm/java/local/index.ts";
import type { CommandContext } from "../../command.ts";
import { getClusterHome } from "../cluster/provision-context.ts";
import { prepareJavaProgram } from "../java-build.ts";
import { printStormInstallEvent } from "../java-output.ts";
import { type LocalArgs, type RunLoader, runLocal } from "./run-local.ts";

/** `file`: a jar, a source file or a folder. `args`: the class with `main`, which sources may leave out, and its arguments. */
export async function runLocalJar(context: CommandContext, localArgs: LocalArgs): Promise<void> {
  const { file: path, args: argv } = localArgs;
  let program: JavaProgram | null = null;
  const load: RunLoader = async (screen) => {
    const runtime = context.openRuntime({ name: "local", level: "error", keepsFilesPrivate: true });
    const stormHome = process.env.STORM_HOME;
    const built = await prepareJavaProgram(context, runtime, { command: "local", path, argv, stormHome });
    const prepared = await prepareLocalJar(
      { runtime, labHome: getClusterHome(), onEvent: (event) => printStormInstallEvent(context, event) },
      {
        ...built,
        stormHome,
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
    await runLocal(context, { ...localArgs, isJava: true }, load);
  } finally {
    // Ctrl-C may come before there is a topology.
    await (program as JavaProgram | null)?.stop();
  }
}
