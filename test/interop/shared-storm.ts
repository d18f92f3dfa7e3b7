/**
 * Lets the Java processes of all test files share Storm's jars, and start from one archive of their classes
 * (class data sharing).
 */
import { cp, mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { apacheStormVersion, fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { findLocalJava, openClassArchive } from "../../src/software/index.ts";
import { createTemporaryDirectory, startProcess, timeouts, waitForOutput } from "../kit/index.ts";

/**
 * Each Java process that this test file starts from now on uses the archive, if its class path
 * begins with `fetchStormJars()`.
 */
export async function useClassArchive(): Promise<void> {
  const real = createRealRuntime({ name: "class-archive", self: { command: [] } });
  const java = await findLocalJava(real);
  if (typeof java === "string") throw new Error("these tests need a JDK");
  // Clear the environment, because storm-lab creates no archive under the JAVA_TOOL_OPTIONS that interop.ts sets.
  const runtime = { ...real, processes: { ...real.processes, environment: {} } };
  const jars = await fetchStormJars();
  const options = { javaHome: java.home, prefix: jars, classPath: [`${jars}/*`], isDetached: false };
  let archive = await openClassArchive(runtime, options);
  if (archive.isListing) {
    await using folder = await createTemporaryDirectory();
    const args = [
      ...archive.flags,
      `-Djava.io.tmpdir=${folder.path}`,
      "-cp",
      `${jars}/*`,
      join(import.meta.dirname, "warm-up.java"),
    ];
    await waitForOutput(startProcess(`${java.home}/bin/java`, args, { cwd: folder.path }), timeouts.job);
    await archive.finish();
    archive = await openClassArchive(runtime, options);
  }
  if (!archive.isListing) process.env.JAVA_TOOL_OPTIONS = [process.env.JAVA_TOOL_OPTIONS, ...archive.flags].join(" ");
}

/** Installs the tests' shared Apache Storm into `home` (a STORM_LAB_HOME), so that storm-lab does not download it. */
export async function shareStorm(home: string): Promise<void> {
  await useClassArchive();
  await linkStorm(home);
}

/** Like `shareStorm`, but without the class archive. Returns Storm's folder. */
export async function linkStorm(home: string): Promise<string> {
  const storm = join(home, "apache", `apache-storm-${apacheStormVersion}`);
  await mkdir(storm, { recursive: true });
  for (const folder of ["lib", "lib-worker"]) await symlink(await fetchStormJars(), join(storm, folder));
  await shareSupportJars(home);
  return storm;
}

/** Like `linkStorm`, for a machine that uploads Storm to hosts, where links would lead nowhere. */
export async function copyStorm(home: string): Promise<void> {
  const storm = join(home, "apache", `apache-storm-${apacheStormVersion}`);
  await cp(await fetchStormJars(), join(storm, "lib"), { recursive: true });
  await symlink("lib", join(storm, "lib-worker"));
  await shareSupportJars(home);
}

/** Lets the tests compile the Java classes of storm-lab only once. */
export async function shareSupportJars(home: string): Promise<void> {
  const support = `${await fetchStormJars()}-support`;
  for (const folder of [support, join(home, "apache")]) await mkdir(folder, { recursive: true });
  await symlink(support, join(home, "apache", "support"));
}
