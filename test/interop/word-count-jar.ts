/** Builds the word count of storm-word-count/ as a jar, like one that a user of Apache Storm has. */
import { execFile } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { fetchMavenJars } from "../../scripts/interop/maven-jars.ts";
import { repositoryRoot, timeouts } from "../kit/index.ts";

const run = promisify(execFile);

/** Builds the jar in this folder, which must have neither the jar nor the classes. */
export async function buildWordCountJar(folder: string): Promise<string> {
  const classes = await compileWordCount(folder);
  return buildJar(join(folder, "word-count.jar"), classes, ["."]);
}

/** Builds the same program as two jars. The classes that count are in a jar of their own. */
export async function buildWordCountJars(folder: string): Promise<{ readonly jar: string; readonly counting: string }> {
  const classes = await compileWordCount(folder);
  const rest = ["WordCount.class", "Lines.class", "Split.class"];
  const counting = ["Count.class"];
  return {
    jar: await buildJar(join(folder, "word-count.jar"), classes, rest),
    counting: await buildJar(join(folder, "counting.jar"), classes, counting),
  };
}

/** The artifact that the upper-case word count needs, but that its jar does not contain. */
export const capitalsNeed = { group: "org.apache.commons", artifact: "commons-text", version: "1.12.0" };

export async function buildCapitalsJar(folder: string): Promise<string> {
  const jars = await fetchMavenJars(`${capitalsNeed.artifact}-${capitalsNeed.version}`, [capitalsNeed]);
  const source = join(repositoryRoot, "test/interop/client/capitals.java");
  const classes = await compileJava(join(folder, "capital-classes"), [wordCountSource, source], [jars]);
  return buildJar(join(folder, "capitals.jar"), classes, ["."]);
}

/** Builds test/kit/recorded-word-count in Java. */
export async function buildRecordedWordCountJar(folder: string): Promise<string> {
  const source = join(repositoryRoot, "test/kit/recorded-word-count/topology.java");
  return buildJar(join(folder, "recorded.jar"), await compileJava(join(folder, "recorded-classes"), [source]), ["."]);
}

const wordCountSource = join(repositoryRoot, "test/interop/zookeeper/storm-word-count/word-count.java");

function compileWordCount(folder: string): Promise<string> {
  return compileJava(join(folder, "classes"), [wordCountSource]);
}

/** `libraries` are folders with the jars that the classes need besides Storm's. */
export async function compileJava(
  classes: string,
  sources: readonly string[],
  libraries: readonly string[] = [],
): Promise<string> {
  await mkdir(classes);
  const classPath = [await fetchStormJars(), ...libraries].map((jars) => join(jars, "*")).join(delimiter);
  await run("javac", ["-nowarn", "--release", "11", "-d", classes, "-cp", classPath, ...sources], {
    timeout: timeouts.command,
  });
  return classes;
}

export async function buildJar(jar: string, classes: string, files: readonly string[]): Promise<string> {
  const inClasses = files.flatMap((file) => ["-C", classes, file]);
  await run("jar", ["--create", "--file", jar, ...inClasses], { timeout: timeouts.command });
  return jar;
}
