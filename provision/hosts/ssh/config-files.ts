/** Reads ssh's configuration files for a host, with the files that they include. */
import { decodeDamagedText } from "../../../src/platform/base/index.ts";
import { basename, dirname, isAbsolute, join } from "../../../src/platform/base/paths.ts";
import { type FileSystem, FsError, type Runtime, systemFeatures } from "../../../src/runtime/index.ts";
import { listIncludes, matchesPatterns, readSshConfig, type SshConfig } from "./config.ts";
import { type Destination, evaluateWithOpenSsh, needsOpenSsh } from "./openssh-config.ts";

const systemFolder = "/etc/ssh";
const includedFilesMax = 100;

export interface HostConfig extends SshConfig {
  /** The user's file, if it needs `ssh` to be read completely, and that has failed. */
  readonly partlyReadFile: string | null;
}

/** Loads a host's SSH settings. The user's configuration takes precedence over the system's. */
export async function loadHostConfig(
  runtime: Pick<Runtime, "fs" | "processes">,
  home: string,
  destination: Destination,
): Promise<HostConfig> {
  const file = join(home, ".ssh", "config");
  const { config, text } = await readConfig(runtime.fs, file, home, destination.address);
  const exact = needsOpenSsh(text) ? await evaluateWithOpenSsh(runtime, file, text, destination) : config;
  const own = exact ?? config;
  const { config: system } = await readConfig(runtime.fs, join(systemFolder, "ssh_config"), home, destination.address);
  const identityFiles = [...own.identityFiles, ...system.identityFiles];
  return { ...system, ...own, identityFiles, partlyReadFile: exact === null ? file : null };
}

/** Returns an empty text when the file is missing or unreadable. */
export async function readText(fs: FileSystem, path: string): Promise<string> {
  try {
    return decodeDamagedText(await fs.readFile(path));
  } catch (error) {
    if (error instanceof FsError) return "";
    throw error;
  }
}

/** The returned `text` also has the included files. */
async function readConfig(fs: FileSystem, file: string, home: string, host: string) {
  const text = await readText(fs, file);
  const included = new Map<string, readonly string[]>();
  const includes = listIncludes(text);
  for (const pattern of includes) {
    if (included.has(pattern) || included.size > includedFilesMax) continue;
    const texts = await readMatchingFiles(fs, expandHome(pattern, home), dirname(file));
    included.set(pattern, texts);
    includes.push(...texts.flatMap(listIncludes));
  }
  return { config: readSshConfig(text, host, included), text: [text, ...[...included.values()].flat()].join("\n") };
}

export function expandHome(path: string, home: string): string {
  return path === "~" || path.startsWith("~/") ? join(home, path.slice(1)) : path;
}

/** Reads the files that match `pattern`. Wildcards are supported only in the last path segment. */
async function readMatchingFiles(fs: FileSystem, pattern: string, folder: string): Promise<string[]> {
  const path = isAbsolute(pattern) ? pattern : join(folder, pattern);
  if (!/[*?]/.test(basename(path))) return [await readText(fs, path)];
  const names = (await fs.stat(dirname(path)))?.kind === "directory" ? await fs.list(dirname(path)) : [];
  const chosen = names.filter((name) => !name.startsWith(".") && matchesPatterns(name, [basename(path)]));
  return Promise.all(chosen.slice(0, includedFilesMax).map((name) => readText(fs, join(dirname(path), name))));
}

/** The file in which this machine looks up host names first. */
export const hostsFile = systemFeatures.hasDrives ? "C:\\Windows\\System32\\drivers\\etc\\hosts" : "/etc/hosts";
