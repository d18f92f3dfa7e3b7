/** Lets the Java processes of all test files share Storm's jars, and start from one archive of their classes (class data sharing). */
import { mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { apacheStormVersion, fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { prepareClassArchive } from "../../scripts/interop/class-archive.ts";

/** Each Java process that this test file starts from now on uses the archive, if its class path begins with `fetchStormJars()`. */
export async function useClassArchive(): Promise<void> {
  const options = await prepareClassArchive(await fetchStormJars(), [join(import.meta.dirname, "warm-up.java")]);
  process.env.JAVA_TOOL_OPTIONS = [process.env.JAVA_TOOL_OPTIONS, ...options].join(" ");
}

/** Puts Apache Storm where storm-lab would download it to. `home`: STORM_LAB_HOME. */
export async function shareStorm(home: string): Promise<void> {
  await useClassArchive();
  await linkStorm(home);
}

/** Like `shareStorm`, without the archive. Returns the folder of Storm. */
export async function linkStorm(home: string): Promise<string> {
  const storm = join(home, "apache", `apache-storm-${apacheStormVersion}`);
  await mkdir(storm, { recursive: true });
  for (const folder of ["lib", "lib-worker"]) await symlink(await fetchStormJars(), join(storm, folder));
  await shareSupportJars(home);
  return storm;
}

/** Lets the tests compile the Java classes of storm-lab only once. */
export async function shareSupportJars(home: string): Promise<void> {
  const support = `${await fetchStormJars()}-support`;
  for (const folder of [support, join(home, "apache")]) await mkdir(folder, { recursive: true });
  await symlink(support, join(home, "apache", "support"));
}
