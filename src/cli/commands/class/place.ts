/** Finds the files of a class on this machine, for the teacher and for a student, and the labs for the board. */
import { homedir } from "node:os";
import {
  type BoardLab,
  type ClassBook,
  type ClassMember,
  type MemberPlace,
  openJoinedClass,
  openServedClass,
  readBoardLabs,
} from "../../../../labs/class/index.ts";
import { labTable } from "../../../../labs/lab-table.ts";
import type { Runtime } from "../../../base/index.ts";
import type { Language } from "../../../language/index.ts";
import { zeromqLinks } from "../../../transport/index.ts";
import type { CommandContext } from "../../command.ts";
import { clusterHome } from "../cluster/place.ts";
import { labsRoot } from "../lab/desk.ts";

export function openClassRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "class", level: "warn", keepsFilesPrivate: true, links: zeromqLinks() });
}

/** The folder of the class that this machine serves. */
export function servedFolder(): string {
  return `${clusterHome()}/class/served`;
}

/** Throws SL-CLASS-NONE. */
export function servedClass(runtime: Runtime): Promise<ClassBook> {
  return openServedClass(runtime, servedFolder());
}

export function memberPlace(runtime: Runtime): MemberPlace {
  const home = clusterHome();
  return { runtime, folder: `${home}/class/joined`, eventsPath: `${home}/labs/events.ndjson`, home: homedir() };
}

/** Throws SL-CLASS-NONE. */
export function joinedClass(runtime: Runtime): Promise<ClassMember> {
  return openJoinedClass(memberPlace(runtime));
}

export function boardLabs(runtime: Runtime, language: Language): Promise<BoardLab[]> {
  return readBoardLabs(runtime, labsRoot(), labTable, language);
}
