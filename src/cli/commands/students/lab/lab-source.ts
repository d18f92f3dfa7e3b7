/** Provides the labs to the dashboard, which has its own screen. */

import { stripVTControlCharacters } from "node:util";
import type { Lab, LabSession, LabText } from "../../../../teaching/lab-engine/index.ts";
import type { LabSource } from "../../../../tui/dashboard/index.ts";
import type { CommandContext } from "../../../command.ts";
import { confirmStudent, syncWithClass } from "./class-link.ts";
import { openCurrentProgress } from "./current-student.ts";
import { updateFolder } from "./folder-update.ts";
import { createSession, type LabContext, loadLabTexts, openLabContext } from "./lab-context.ts";
import { openLabCatalog } from "./open-catalog.ts";
import { ProblemWatch } from "./problem-watch.ts";

export async function openLabSource(context: CommandContext, cluster: string): Promise<LabSource> {
  const labContext = await confirmStudent(await openLabContext(context, cluster));
  const texts = new Map<string, Promise<LabText>>();
  const problems = new ProblemWatch();
  let { catalog } = labContext;
  // Reload, because other processes also update the progress, sign students in, and add a teacher's labs.
  const reopen = async () => {
    const { student, file } = await openCurrentProgress(labContext.runtime);
    if (await catalog.isOutdated()) catalog = await openLabCatalog(labContext.runtime);
    return { ...labContext, student, file, catalog };
  };
  /** The labs that were compared with their folders. A reloaded lab is another object. */
  const compared = new WeakMap<Lab, string>();
  const updates: string[] = [];
  const updateOnce = async (fresh: LabContext, session: LabSession) => {
    const folder = session.progress?.folder ?? "";
    if (compared.get(session.lab) === folder) return;
    compared.set(session.lab, folder);
    const lines = await updateFolder(fresh, session);
    if (lines.length > 0) updates.push(lines.join(" "));
  };
  return {
    syncWithClass: async () => {
      const { notes, status } = await syncWithClass(await reopen(), problems);
      return { notes: [...updates.splice(0), ...notes].map((text) => stripVTControlCharacters(text)), status };
    },
    read: async () => {
      const fresh = await reopen();
      const { progress } = fresh.file;
      const { current, labs } = progress;
      const lab = catalog.labs.find(({ id }) => id === current && labs.get(id)?.finishedMs === null);
      const session = lab === undefined ? null : createSession(fresh, lab);
      if (session !== null) await updateOnce(fresh, session);
      return {
        labs: catalog.labs,
        progress,
        current: session,
        getSession: (each) => createSession(fresh, each),
        loadText: (each) => {
          // The cache key changes when the lab starts, because the text then gets its ports and addresses.
          const key = `${each.id} ${each.folder} ${each.in} ${labs.get(each.id)?.portOffset}`;
          const text =
            texts.get(key) ?? loadLabTexts(fresh, each, "dashboard").then((all) => all[context.globals.language]);
          texts.set(key, text);
          return text;
        },
      };
    },
  };
}
