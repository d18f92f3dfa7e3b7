/** Provides the labs to the dashboard, which has its own screen. */

import { stripVTControlCharacters } from "node:util";
import { type LabText, ProgressFile } from "../../../teaching/lab-engine/index.ts";
import type { LabSource } from "../../../tui/dashboard/index.ts";
import type { CommandContext } from "../../command.ts";
import { syncWithClass } from "./class-link.ts";
import { createSession, loadLabTexts, openLabContext } from "./lab-context.ts";
import { getLabsHome, openLabCatalog } from "./open-catalog.ts";
import { ProblemWatch } from "./problem-watch.ts";

export async function openLabSource(context: CommandContext, cluster: string): Promise<LabSource> {
  const labContext = await openLabContext(context, cluster);
  const texts = new Map<string, Promise<LabText>>();
  const problems = new ProblemWatch();
  let { catalog } = labContext;
  let catalogFor = labContext.file.progress.current;
  // Reload, because other processes also update the progress, and `lab start` may add a teacher's lab.
  const reopen = async () => {
    const file = await ProgressFile.open(labContext.runtime, getLabsHome());
    if (file.progress.current !== catalogFor) catalog = await openLabCatalog(labContext.runtime);
    catalogFor = file.progress.current;
    return { ...labContext, file, catalog };
  };
  return {
    syncWithClass: async () => {
      const notes: string[] = [];
      await syncWithClass(await reopen(), (text) => notes.push(stripVTControlCharacters(text)), problems);
      return notes;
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
          const key = `${each.id} ${each.in} ${labs.get(each.id)?.move}`;
          const text =
            texts.get(key) ?? loadLabTexts(fresh, each, "dashboard").then((all) => all[context.globals.language]);
          texts.set(key, text);
          return text;
        },
      };
    },
  };
}
