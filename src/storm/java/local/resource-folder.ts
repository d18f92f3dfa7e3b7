/**
 * Unpacks a jar's resources, because many programs use `getResource(name).getFile()`, which works in an IDE but fails
 * for a file inside a jar.
 */

import { JarFile, type ProgramCode } from "../../../java/index.ts";
import { dirname } from "../../../platform/base/paths.ts";
import { createTemporaryFolder, type Runtime, type TemporaryFolder } from "../../../runtime/index.ts";

const resourceCall = /\.get(System)?Resource:/;
/** These entries are not unpacked: Storm rejects duplicate configuration files, and Java would load services twice. */
const stays = /\.class$|\/$|^META-INF\/|^(storm|defaults)\.yaml$/;
/** Matches names that escape the folder or are invalid on Windows. */
const badName = /^\/|(^|\/)\.\.(\/|$)|[\\:*?"<>|]/;

/**
 * Returns a folder with the jar's resources, for the class path. Returns null if the program never requests the URL of
 * a resource.
 */
export async function unpackResources(
  runtime: Runtime,
  path: string,
  { calls }: Pick<ProgramCode, "calls">,
): Promise<TemporaryFolder | null> {
  if (![...calls.own].some((call) => resourceCall.test(call))) return null;
  const { fs } = runtime;
  const jar = await JarFile.open(fs, path);
  const folder = await createTemporaryFolder(runtime, "storm-lab-resources-");
  try {
    for (const name of jar.names) {
      const bytes = stays.test(name) || badName.test(name) ? null : jar.read(name);
      if (bytes === null) continue;
      await fs.makeDirectory(dirname(`${folder.path}/${name}`));
      await fs.writeFile(`${folder.path}/${name}`, bytes);
    }
  } catch (error) {
    await folder[Symbol.asyncDispose]();
    throw error;
  }
  return folder;
}
