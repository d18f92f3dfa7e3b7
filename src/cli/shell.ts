/** Determines how the user can invoke `storm-lab` from their shell. */
import { existsSync } from "node:fs";
import { formatAliasCommand, formatTypedCommand, must, shellKind } from "../platform/base/index.ts";
import { join } from "../platform/base/paths.ts";
import { getSelfCommand, isSingleFile, listPathFolders, listProgramFiles } from "../runtime/index.ts";

/** The environment that the dashboard sets for the commands that it runs. */
export const dashboardEnvironment = { STORM_LAB_IN_DASHBOARD: "1" };

/** Returns true if the output goes to the dashboard, which has no shell and no room for suggestions. */
export function isInDashboard(): boolean {
  return process.env.STORM_LAB_IN_DASHBOARD === dashboardEnvironment.STORM_LAB_IN_DASHBOARD;
}

/** Returns storm-lab's real path, because npx runs it through a symbolic link in a cache that may be deleted. */
export function getProgramFile(): string {
  return must(getSelfCommand().at(-1), "a program that can be started");
}

/** Returns the program's file. Returns null if it is not on the PATH. */
export function onPath(program: string, folders = listPathFolders(process.env)): string | null {
  return folders.flatMap((folder) => listProgramFiles(join(folder, program))).find(existsSync) ?? null;
}

/**
 * Returns true if the user's shell can find `storm-lab`. Ignores the folders that npm and npx temporarily add to PATH.
 */
export function isUserCommand(path = process.env.PATH ?? ""): boolean {
  const own = listPathFolders({ PATH: path }).filter((folder) => !`${folder}/`.includes("/node_modules/"));
  return onPath("storm-lab", own) !== null;
}

/** Returns a command that starts storm-lab from any folder. Never uses npx, which would query the npm registry. */
export function getShellCommand(): string {
  return isInDashboard() || isUserCommand()
    ? "storm-lab"
    : formatTypedCommand(listTypedCommand(getProgramFile()), process.env);
}

/** Returns an alias that makes `storm-lab` a command in every folder. Returns null if it already is one. */
export function buildAlias(file: string, path?: string): string | null {
  return isUserCommand(path) ? null : formatAliasCommand("storm-lab", listTypedCommand(file), process.env);
}

/** Returns the command that runs `file`. A script's shebang line needs Node on the PATH, and Windows ignores it. */
function listTypedCommand(file: string): string[] {
  if (isSingleFile() || onPath("node") === null) return getSelfCommand();
  return shellKind === "posix" ? [file] : ["node", file];
}
