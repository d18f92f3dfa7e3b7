/** Repeatedly reports a pattern that matches no file, so that the user can see why no tuples are emitted. */
import { pushAll } from "../../platform/base/index.ts";
import { basename, dirname, join } from "../../platform/base/paths.ts";
import { type FileSystem, ignoreDenied } from "../../runtime/index.ts";
import { listDataFolders } from "../../storm/topology/index.ts";
import { noFilesError } from "../errors.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";
import { findFiles } from "./find-files.ts";

/** Limits the search for advice, because the pattern's folder may be a whole home directory. */
const searchedFoldersMax = 100;

export class MissingFiles {
  private readonly fs: FileSystem;
  private readonly error: OngoingError;
  private readonly pattern: string;
  private hasSeenFile = false;

  constructor(context: ErrorContext, pattern: string) {
    this.fs = context.runtime.fs;
    this.error = new OngoingError(context);
    this.pattern = pattern;
  }

  /**
   * Call after each scan. Reports never resume once a file is found, because log rotation may briefly leave no files.
   */
  async check(fileCount: number): Promise<void> {
    this.hasSeenFile ||= fileCount > 0;
    if (this.hasSeenFile || !this.error.isDue) return;
    this.error.report(noFilesError(this.pattern, await findDeeperPattern(this.fs, this.pattern)));
  }
}

/** Returns the pattern with `**` before its last segment if that would find a file, and otherwise null. */
async function findDeeperPattern(fs: FileSystem, pattern: string): Promise<string | null> {
  if ((await fs.stat(pattern))?.kind === "directory") return findDeeperPattern(fs, join(pattern, "*"));
  const name = basename(pattern);
  if (!/[*?]/.test(name) || pattern.includes("**")) return null;
  const orNone = <T>(list: Promise<T[]>) => list.catch((error: unknown) => ignoreDenied<T[]>(error, []));
  const folders = [dirname(pattern)];
  // The loop also visits the folders that it adds.
  for (const folder of folders.values().take(searchedFoldersMax)) {
    const files = await orNone(findFiles(fs, join(folder, name)));
    if (files.length > 0) return join(dirname(pattern), name === "*" ? "**" : `**/${name}`);
    pushAll(folders, await orNone(listDataFolders(fs, folder)));
  }
  return null;
}
