/**
 * Looks for SQLite files in the folders that a plan removes. They exist only if the user has configured a state's path
 * there.
 */
import type { FileSystem } from "../../src/runtime/index.ts";
import { getHostName } from "../cluster/node-part.ts";
import { openPartHost } from "../hosts/cluster-parts.ts";
import type { Action, HostPart, Plan } from "../plan/actions.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/** The header of every SQLite file. Source: SQLite, "Database File Format". */
const header = "SQLite format 3";
/** The supervisors' copies of submitted code, which may have many files. */
const codeFolder = "stormdist";

const searchScript = `search() {
  for path in "$1"/* "$1"/.[!.]*; do
    if [ -L "$path" ] || [ "$path" = "$1/${codeFolder}" ]; then :
    elif [ -d "$path" ]; then search "$path"
    elif [ -f "$path" ] && [ "$(head -c ${header.length} "$path")" = "${header}" ]; then echo "$path"
    fi
  done
}
command -v head >/dev/null && search "$1" 2>/dev/null`;

/** Returns the SQLite files' paths, as `host:path` on a host. A folder that cannot be searched is returned itself. */
export async function findRemovedDatabases(context: ProvisionContext, { actions }: Plan): Promise<string[]> {
  const { fs } = context.runtime;
  // Best effort: if the search fails, report the whole folder, so that the user is asked.
  const here = listRemoved(actions).map(async (folder) =>
    search(fs, (await fs.realPath(folder)) ?? folder).catch(() => [folder]),
  );
  const parts = actions.flatMap((action) => (action.kind === "hosts" ? action.parts : []));
  const there = parts.flatMap((part) => listRemoved(part.actions).map((folder) => searchHost(context, part, folder)));
  return (await Promise.all([...here, ...there])).flat();
}

function listRemoved(actions: readonly Action[]): string[] {
  return actions.flatMap((action) => (action.kind === "remove" ? [action.path] : []));
}

async function searchHost(context: ProvisionContext, part: HostPart, folder: string): Promise<string[]> {
  const host = await openPartHost(context, part);
  const { code, stdout } = await host.run(["sh", "-c", searchScript, "sh", folder]);
  const paths = code === 0 ? stdout.split("\n").filter((line) => line !== "") : [folder];
  return paths.map((path) => `${getHostName(part)}:${path}`);
}

/** Searches a folder recursively. Like the removal, it does not follow symbolic links. */
async function search(fs: FileSystem, path: string): Promise<string[]> {
  try {
    if ((await fs.realPath(path)) !== path) return [];
    const kind = (await fs.stat(path))?.kind;
    if (kind !== "directory") return kind === "file" && (await hasHeader(fs, path)) ? [path] : [];
    const found: string[][] = [];
    for (const name of await fs.list(path)) if (name !== codeFolder) found.push(await search(fs, `${path}/${name}`));
    return found.flat();
  } catch (error) {
    // Ignore a file that was deleted during the search. Running workers constantly replace their heartbeat files.
    if ((await fs.stat(path)) === null) return [];
    throw error;
  }
}

async function hasHeader(fs: FileSystem, path: string): Promise<boolean> {
  const file = await fs.open(path, "read");
  const bytes = Buffer.alloc(header.length);
  await file.read(bytes, 0).finally(() => file.close());
  return bytes.toString("latin1") === header;
}
