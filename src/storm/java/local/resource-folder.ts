/**
 * In an IDE, resources lie in a folder. So many programs open `getResource(name).getFile()`,
 * which fails for a file in a jar.
 */

import { JarFile, type ProgramCode } from "../../../java/index.ts";
import { dirname } from "../../../platform/base/paths.ts";
import { createTemporaryFolder, type Runtime, type TemporaryFolder } from "../../../runtime/index.ts";

const resourceCall = /\.get(System)?Resource:/;
/** Storm refuses to find one of its own files twice, and Java would load each service twice. */
const stays = /\.class$|\/$|^META-INF\/|^(storm|defaults)\.yaml$/;
/** A name that leads out of the folder, or that Windows refuses. */
const badName = /^\/|(^|\/)\.\.(\/|$)|[\\:*?"<>|]/;

/**
 * Returns a folder with the jar's resources, for the class path.
 * Returns null if the program asks for no resource's URL.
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
