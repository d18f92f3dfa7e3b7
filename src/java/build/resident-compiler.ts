/** Keeps javac running between the builds of a lab or `dev`, because a cold JVM compiles several times more slowly. */
import { getErrorMessage } from "../../platform/base/index.ts";
import { delimiter } from "../../platform/base/paths.ts";
import { type Channel, Scope } from "../../runtime/index.ts";
import { apacheStormVersion, findInstalledJava, javaMin, listStormJars } from "../../software/index.ts";
import type { JavacCall, JavacResult, ResidentCompile } from "../../software/javac/index.ts";
import { type Permit, Standby } from "../../software/standby/index.ts";
import type { JavaContext } from "../context.ts";
import { spawnJava } from "../java-channel.ts";
import { findStormJars, resolveStorm } from "../storm-home.ts";
import { writeSupportJar } from "../support/stand-in-classes.ts";
import { compile as compileSources } from "./javac.ts";
import { parseSourceFile } from "./source-file.ts";

/** The methods of ResidentCompiler.java. */
interface CompilerJvm {
  compile(args: readonly string[]): JavacResult;
}

interface RunningCompiler extends AsyncDisposable {
  readonly channel: Channel<CompilerJvm, object>;
}

interface ResidentCompiler extends AsyncDisposable {
  readonly compile: ResidentCompile;
  /** Starts the JVM and compiles a sample, unless it has compiled before or is not permitted. Never rejects. */
  warmUp(): Promise<void>;
}

/** It uses the parts of Storm's API that most programs use. */
const sample = `import org.apache.storm.topology.*;
import org.apache.storm.tuple.*;
public class Sample extends org.apache.storm.topology.base.BaseBasicBolt {
  private final java.util.Map<String, Integer> counts = new java.util.HashMap<>();
  public void execute(Tuple tuple, BasicOutputCollector collector) {
    for (String word : tuple.getString(0).split(" ")) collector.emit(new Values(word + counts.merge(word, 1, Integer::sum)));
  }
  public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("word")); }
  public static void main(String[] args) throws Exception {
    org.apache.storm.StormSubmitter.submitTopology("sample", new org.apache.storm.Config(), new TopologyBuilder().createTopology());
  }
}`;

type CompilerContext = Pick<JavaContext, "runtime" | "labHome">;

/**
 * Opens the resident compiler. Its JVM starts at the first call, and exits on disposal, with this process, or when
 * `permit` is revoked. Without the permit, or if a new JVM fails too, a call returns null. `storm` is the folder,
 * archive or version of Apache Storm, whose JSON parser the JVM uses for its messages.
 */
export function openResidentCompiler(
  context: CompilerContext,
  storm: string | undefined,
  permit: Permit,
): ResidentCompiler {
  let first: JavacCall | null = null;
  const standby = new Standby(async () => first && startCompiler(context, storm, first), permit);
  const tryCompile: ResidentCompile = async (call) => {
    standby.prepare();
    try {
      return (await (await standby.peek())?.channel.call.compile(call.args)) ?? null;
    } catch (error) {
      // Best effort: the build falls back to a new javac process, which reports the error if it persists.
      context.runtime.log.debug(`The resident compiler failed: ${getErrorMessage(error)}`);
      await standby.release();
      return null;
    }
  };
  const compile: ResidentCompile = async (call) => {
    first ??= call;
    if (first.java !== call.java) return null;
    // The second attempt replaces a JVM that was killed since the last build.
    return (await tryCompile(call)) ?? tryCompile(call);
  };
  return {
    compile,
    warmUp: async () => {
      // Best effort: the first real build reports any error that persists.
      if (first === null && permit.isGranted) await compileSample(context, storm, compile).catch(() => {});
    },
    [Symbol.asyncDispose]: () => standby[Symbol.asyncDispose](),
  };
}

async function compileSample(context: CompilerContext, storm: string | undefined, compile: ResidentCompile) {
  const software = resolveStorm(context.labHome, storm || apacheStormVersion);
  const java = await findInstalledJava(context.runtime, software);
  if (java === null) return;
  // A null result would make `compileSources` start a javac process.
  const residentCompile: ResidentCompile = async (call) => (await compile(call)) ?? { code: 0, output: "" };
  const sources = [parseSourceFile("Sample.java", Buffer.from(sample))];
  const classPath = await findStormJars(context.runtime.fs, software.home);
  await compileSources({ ...context, residentCompile }, { java, sources, classPath, release: javaMin, lombok: null });
}

async function startCompiler(
  { runtime, labHome }: CompilerContext,
  storm: string | undefined,
  { java, jvmOptions }: JavacCall,
): Promise<RunningCompiler> {
  const stormHome = resolveStorm(labHome, storm || apacheStormVersion).home;
  const jar = await writeSupportJar({ runtime, labHome, java, stormHome }, "compiler");
  const classPath = [jar, ...listStormJars(stormHome, "lib")].join(delimiter);
  const scope = new Scope(runtime);
  const { channel } = await spawnJava<CompilerJvm, object>(runtime, scope, {
    program: java,
    args: [...jvmOptions, "-cp", classPath, "stormlab.compiler.ResidentCompiler"],
    output: "talk",
    handlers: {},
    onOutput: (_, line) => runtime.log.debug(line),
  });
  return { channel, [Symbol.asyncDispose]: () => scope.close() };
}
