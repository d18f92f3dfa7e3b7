/** Finds the files of a class on this machine, for the teacher and for a student, and the labs for the board. */
import type { Language } from "../../../platform/i18n/index.ts";
import { getHomeFolder, getLabHome, type Runtime } from "../../../runtime/index.ts";
import { createZeromqLinks } from "../../../storm/transport/index.ts";
import {
  type BoardLab,
  type ClassMember,
  type ClassStore,
  type MemberContext,
  openJoinedClass,
  openServedClass,
  readBoardLabs,
} from "../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../command.ts";
import { getLabsRoot, openLabCatalog } from "../lab/open-catalog.ts";

export function openClassRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "class", level: "warn", keepsFilesPrivate: true, links: createZeromqLinks() });
}

/** The folder of the class that this machine serves. */
export function getServedClassFolder(): string {
  return `${getLabHome()}/class/served`;
}

/** Throws SL-CLASS-NONE. */
export function requireServedClass(runtime: Runtime): Promise<ClassStore> {
  return openServedClass(runtime, getServedClassFolder());
}

export function createMemberContext(runtime: Runtime): MemberContext {
  const home = getLabHome();
  return { runtime, folder: `${home}/class/joined`, eventsPath: `${home}/labs/events.ndjson`, home: getHomeFolder() };
}

/** Throws SL-CLASS-NONE. */
export function requireJoinedClass(runtime: Runtime): Promise<ClassMember> {
  return openJoinedClass(createMemberContext(runtime));
}

export async function loadBoardLabs(runtime: Runtime, language: Language): Promise<BoardLab[]> {
  return readBoardLabs(runtime, getLabsRoot(), (await openLabCatalog(runtime)).labs, language);
}
