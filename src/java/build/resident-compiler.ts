/** Keeps javac running between the builds of `dev`, because a cold JVM compiles several times more slowly. */
import { getErrorMessage } from "../../platform/base/index.ts";
import { delimiter } from "../../platform/base/paths.ts";
import { type Channel, Scope } from "../../runtime/index.ts";
import { apacheStormVersion, listStormJars } from "../../software/index.ts";
import type { JavacCall, JavacResult, ResidentCompile } from "../../software/javac/index.ts";
import type { JavaContext } from "../context.ts";
import { spawnJava } from "../java-channel.ts";
import { resolveStorm } from "../storm-home.ts";
import { writeSupportJar } from "../support/stand-in-classes.ts";

/** The methods of ResidentCompiler.java. */
interface CompilerJvm {
  compile(args: readonly string[]): JavacResult;
}

/**
 * Opens the resident compiler. Its JVM starts at the first call, and exits on disposal or with this process. After a
 * failure, each call returns null. `storm` is the folder, archive or version of Apache Storm, whose JSON parser the JVM
 * uses for its messages.
 */
export function openResidentCompiler(
  { runtime, labHome }: Pick<JavaContext, "runtime" | "labHome">,
  storm: string | undefined,
): AsyncDisposable & { readonly compile: ResidentCompile } {
  const scope = new Scope(runtime);
  const start = async ({ java, jvmOptions }: JavacCall) => {
    const stormHome = resolveStorm(labHome, storm || apacheStormVersion).home;
    const jar = await writeSupportJar({ runtime, labHome, java, stormHome }, "compiler");
    const classPath = [jar, ...listStormJars(stormHome, "lib")].join(delimiter);
    const { channel } = await spawnJava<CompilerJvm, object>(runtime, scope, {
      program: java,
      args: [...jvmOptions, "-cp", classPath, "stormlab.compiler.ResidentCompiler"],
      output: "talk",
      handlers: {},
      onOutput: (_, line) => runtime.log.debug(line),
    });
    return channel;
  };
  let started: { readonly java: string; readonly channel: Promise<Channel<CompilerJvm, object>> } | null = null;
  return {
    compile: async (call) => {
      started ??= { java: call.java, channel: start(call) };
      try {
        return started.java === call.java ? await (await started.channel).call.compile(call.args) : null;
      } catch (error) {
        // Best effort: the build falls back to a new javac process, which reports the error if it persists.
        runtime.log.debug(`The resident compiler has failed: ${getErrorMessage(error)}`);
        return null;
      }
    },
    [Symbol.asyncDispose]: () => scope.close(),
  };
}
