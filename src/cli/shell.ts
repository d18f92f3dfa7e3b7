/** Finds out how the person's shell can call `storm-lab`. */
import { existsSync } from "node:fs";
import { formatAliasCommand, formatTypedCommand, must, shellKind } from "../platform/base/index.ts";
import { join } from "../platform/base/paths.ts";
import { getSelfCommand, listPathFolders, listProgramFiles } from "../runtime/index.ts";

/** The dashboard gives this to the commands that it runs. */
export const dashboardEnvironment = { STORM_LAB_IN_DASHBOARD: "1" };

/** True means that the dashboard shows this command's output. It has no room for suggestions, and no shell. */
export function isInDashboard(): boolean {
  return process.env.STORM_LAB_IN_DASHBOARD === dashboardEnvironment.STORM_LAB_IN_DASHBOARD;
}

/** Returns the real file of the program. npx uses a link in a cache that may be deleted. */
export function getProgramFile(): string {
  return must(getSelfCommand().at(-1), "a program that can be started");
}

/** Returns the program's file. Returns null if it is not on the PATH. */
export function onPath(program: string, folders = listPathFolders(process.env)): string | null {
  return folders.flatMap((folder) => listProgramFiles(join(folder, program))).find(existsSync) ?? null;
}

/**
 * Returns true if the user's shell finds `storm-lab`. npm and npx add folders to PATH that only their own children see.
 */
export function isUserCommand(path = process.env.PATH ?? ""): boolean {
  const own = listPathFolders({ PATH: path }).filter((folder) => !`${folder}/`.includes("/node_modules/"));
  return onPath("storm-lab", own) !== null;
}

/**
 * Returns what starts storm-lab in the user's shell, in any folder.
 * It is never npx, which would ask the npm registry for the name.
 */
export function getShellCommand(): string {
  return isInDashboard() || isUserCommand()
    ? "storm-lab"
    : formatTypedCommand(listTypedCommand(getProgramFile()), process.env);
}

/** Returns an alias that makes `storm-lab` a command in every folder. Returns null if it already is one. */
export function buildAlias(file: string, path?: string): string | null {
  return isUserCommand(path) ? null : formatAliasCommand("storm-lab", listTypedCommand(file), process.env);
}

/** Windows does not start a script by its first line. The user of a bundle may have no Node on the PATH. */
function listTypedCommand(file: string): string[] {
  if (shellKind === "posix") return [file];
  return onPath("node") === null ? getSelfCommand() : ["node", file];
}
