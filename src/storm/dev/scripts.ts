/** Lists the programs of multilang components. No module imports them, so no run reports them. */
import { dirname, join } from "../../platform/base/paths.ts";
import { type FileSystem, listFiles } from "../../runtime/index.ts";

/** Other files are left out: a component may write its output into the folder, and would start itself again. */
const scriptName = /\.(py|rb|sh|pl|php|lua|[cm]?[jt]s)$/;

/** Returns the scripts in the folder `resources` beside the topology's file. */
export async function listScripts(fs: FileSystem, topologyFile: string): Promise<string[]> {
  const folder = join(dirname(topologyFile), "resources");
  // Best effort: the run reports a folder that cannot be read.
  const files = await listFiles(fs, folder, "node_modules").catch(() => []);
  return files.filter((file) => scriptName.test(file)).map((file) => join(folder, file));
}
