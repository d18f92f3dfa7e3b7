/** Provides the labs to the dashboard, which has its own screen. */

import { stripVTControlCharacters } from "node:util";
import type { LabText } from "../../../../teaching/lab-engine/index.ts";
import type { LabSource } from "../../../../tui/dashboard/index.ts";
import type { CommandContext } from "../../../command.ts";
import { confirmStudent, syncWithClass } from "./class-link.ts";
import { openCurrentProgress } from "./current-student.ts";
import { createSession, loadLabTexts, openLabContext } from "./lab-context.ts";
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
  return {
    syncWithClass: async () => {
      const { notes, status } = await syncWithClass(await reopen(), problems);
      return { notes: notes.map((text) => stripVTControlCharacters(text)), status };
    },
    read: async () => {
      const fresh = await reopen();
      const { progress } = fresh.file;
      const { current, labs } = progress;
      const lab = catalog.labs.find(({ id }) => id === current && labs.get(id)?.finishedMs === null);
      return {
        labs: catalog.labs,
        progress,
        current: lab === undefined ? null : createSession(fresh, lab),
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
