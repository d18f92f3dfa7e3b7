/** Provides the labs to the dashboard, which has its own screen. */

import { type Lab, type LabText, ProgressFile } from "../../../teaching/lab-engine/index.ts";
import type { LabSource } from "../../../tui/dashboard/index.ts";
import type { CommandContext } from "../../command.ts";
import type { ClusterInput } from "../cluster/provision-context.ts";
import { createSession, loadLabTexts, openLabContext } from "./lab-context.ts";

export async function openLabSource(context: CommandContext, input: ClusterInput): Promise<LabSource> {
  const labContext = await openLabContext(context, input);
  const texts = new Map<Lab, Promise<LabText>>();
  const loadText = (lab: Lab): Promise<LabText> => {
    const text = texts.get(lab) ?? loadLabTexts(labContext, lab).then((all) => all[context.globals.language]);
    texts.set(lab, text);
    return text;
  };
  return {
    labs: labContext.catalog.labs,
    loadText,
    read: async () => {
      const file = await ProgressFile.open(labContext.runtime, `${labContext.provisionContext.home}/labs`);
      const { current } = file.progress;
      const lab = labContext.catalog.labs.find(({ id }) => id === current);
      return {
        current: lab === undefined ? null : createSession({ ...labContext, file }, lab),
        getSession: (each) => createSession({ ...labContext, file }, each),
      };
    },
  };
}
