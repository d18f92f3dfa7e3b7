/**
 * A simulated machine with Java 17, Apache Storm 2.8.3 and a jar. Each test supplies a function that acts as the `java`
 * program.
 */

import { supportJars } from "../../../../src/java/toolchain.ts";
import { dirname } from "../../../../src/platform/base/paths.ts";
import { getPackageFolder, type Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { zipFiles } from "../../../../src/storm/user-code/index.ts";

/** Resolves with the exit code. `runtime.log.info` prints a line to standard error. */
export type Java = (runtime: Runtime, args: readonly string[]) => Promise<number>;

export const jarOptions = { jar: "/app.jar", argv: ["a.Main", "first"], stormHome: "/storm" };

const sources = `${getPackageFolder()}/src/java/agent/src/main/java`;
export const launcherSource = `${sources}/stormlab/launcher/Launcher.java`;

/** An abstract class `A` without members. */
const emptyClass = Buffer.from(`cafebabe0000003400030100014107000104210002${"00".repeat(10)}`, "hex");

/**
 * A fake javac. It copies the launcher's source to its class file, and writes an empty class for our LocalCluster
 * replacement.
 */
export const copyingJavac: Java = async ({ fs }, args) => {
  const folder = args[args.indexOf("-d") + 1];
  await fs.makeDirectory(`${folder}/stormlab/launcher`);
  await fs.writeFile(`${folder}/stormlab/launcher/Launcher.class`, await fs.readFile(args.at(-1) ?? ""));
  if (!args.some((arg) => arg.endsWith("/LocalCluster.java"))) return 0;
  await fs.makeDirectory(`${folder}/org/apache/storm`);
  await fs.writeFile(`${folder}/org/apache/storm/LocalCluster.class`, emptyClass);
  return 0;
};

export interface Machine {
  readonly world: SimulatedWorld;
  readonly runtime: Runtime;
  /** The arguments of each `java` that was started, except the compiler. */
  readonly started: readonly (readonly string[])[];
  /**
   * Lists the files added to the temporary directory. Older files are ignored, because the checkout itself may be
   * there.
   */
  listNewTemporaryFiles(): Promise<string[]>;
}

/** `compiledFor` is the Java version of the jar's class. */
export async function createMachine(java: Java, compiledFor = 17, javac = copyingJavac): Promise<Machine> {
  const world = new SimulatedWorld({ seed: 1 });
  const started: (readonly string[])[] = [];
  world.registerProgram("/jdk/bin/java", (runtime, args) => {
    if (args.includes("com.sun.tools.javac.Main")) return javac(runtime, args);
    started.push(args);
    return java(runtime, args);
  });
  world.registerProgram("chmod", async () => 0);
  // The script that looks for Java prints these lines.
  world.registerProgram("sh", async ({ log }) => {
    log.info("java-home /jdk");
    log.info("java-version 17");
    return 0;
  });
  const runtime = withPlainOutput(world.start({ host: "laptop" }).runtime);
  const mainClass = Buffer.concat([Buffer.from("cafebabe000000", "hex"), Buffer.of(44 + compiledFor)]);
  const jar = await zipFiles(new Map([["a/Main.class", mainClass]]));
  const install = async () => {
    await runtime.fs.makeDirectory(runtime.fs.temporaryDirectory);
    await runtime.fs.makeDirectory("/storm/lib");
    await runtime.fs.writeFile("/storm/lib/storm-client-2.8.3.jar", new Uint8Array());
    await runtime.fs.writeFile(jarOptions.jar, jar);
    await runtime.fs.makeDirectory(dirname(launcherSource));
    await runtime.fs.writeFile(launcherSource, Buffer.from("first"));
    for (const name of [...supportJars.launcher, ...supportJars.submitter]) {
      const path = name.endsWith(".java") ? `${sources}/${name}` : `${sources}/${name}/A.java`;
      await runtime.fs.makeDirectory(dirname(path));
      await runtime.fs.writeFile(path, Buffer.from(name));
    }
  };
  await world.finish(install(), { what: "the files" });
  const list = () => world.finish(runtime.fs.list(runtime.fs.temporaryDirectory), { what: "the temporary files" });
  const installed = await list();
  const listNewTemporaryFiles = async () => (await list()).filter((name) => !installed.includes(name));
  return { world, runtime, started, listNewTemporaryFiles };
}

/** Returns the value of a system property among the arguments of `java`. */
export function readProperty(args: readonly string[], name: string): string {
  return args.find((arg) => arg.startsWith(`-D${name}=`))?.slice(`-D${name}=`.length) ?? "";
}

/** Prints an exception of `main` as Java 17 does, and then one that a shutdown hook throws. */
export const failingJava: Java = async ({ log }) => {
  log.info('Exception in thread "main" java.lang.IllegalStateException: no input');
  log.info("    at a.Main.main(Main.java:7)");
  log.info('Exception in thread "hook" java.lang.NullPointerException');
  return 1;
};

/**
 * Strips the time, level and name from each output line, because a simulated program can print only through its log.
 */
function withPlainOutput(runtime: Runtime): Runtime {
  const { processes } = runtime;
  const spawn: typeof processes.spawn = async (options) => {
    const child = await processes.spawn(options);
    const onOutput = child.onOutput.bind(child);
    child.onOutput = (handler) => onOutput((stream, line) => handler(stream, line.replace(/^\S+ \S+ \w+ +\S+ /, "")));
    return child;
  };
  return {
    ...runtime,
    processes: { spawn, pid: processes.pid, environment: processes.environment } as typeof processes,
  };
}
