/** Lists the scripts of multilang components for the file watcher, because a run reports only the files it imports. */
import { dirname, join } from "../../platform/base/paths.ts";
import { type FileSystem, listFiles } from "../../runtime/index.ts";

/** Watch only scripts, because a component that writes its output into the folder would trigger its own restart. */
const scriptName = /\.(py|rb|sh|pl|php|lua|[cm]?[jt]s)$/;

/** Returns the scripts in the folder `resources` beside the topology's file. */
export async function listScripts(fs: FileSystem, topologyFile: string): Promise<string[]> {
  const folder = join(dirname(topologyFile), "resources");
  // Best effort: the run reports a folder that cannot be read.
  const files = await listFiles(fs, folder, "node_modules").catch(() => []);
  return files.filter((file) => scriptName.test(file)).map((file) => join(folder, file));
}
