/** Provides the labs to the dashboard, which has its own screen. */

import { type LabText, ProgressFile } from "../../../teaching/lab-engine/index.ts";
import type { LabSource } from "../../../tui/dashboard/index.ts";
import type { CommandContext } from "../../command.ts";
import { createSession, loadLabTexts, openLabContext } from "./lab-context.ts";

export async function openLabSource(context: CommandContext, cluster: string): Promise<LabSource> {
  const labContext = await openLabContext(context, cluster);
  const texts = new Map<string, Promise<LabText>>();
  return {
    labs: labContext.catalog.labs,
    read: async () => {
      const file = await ProgressFile.open(labContext.runtime, `${labContext.provisionContext.home}/labs`);
      const fresh = { ...labContext, file };
      const { current, language, labs } = file.progress;
      const lab = labContext.catalog.labs.find(({ id }) => id === current);
      return {
        current: lab === undefined ? null : createSession(fresh, lab),
        hasLanguage: language !== null,
        getSession: (each) => createSession(fresh, each),
        loadText: (each) => {
          // A text gets its ports and addresses when the lab begins.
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
