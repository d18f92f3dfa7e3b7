/** Checks a savepoint's file against a topology, before anything is changed. */
import { chooseTaskOfKey, parseEntries, type SavepointFile, type Section } from "../../savepoint/index.ts";
import { fitsInputs, listWindowInputs, type RecordHeader } from "../../stateful/identity/index.ts";
import { fitSections, type RestoredTopology } from "./fit.ts";
import { changedInputError, ungroupedKeyError } from "./misfit-errors.ts";

/** Like `fitSections`, but if a bolt's task count changed, also checks that its saved keys match its grouping. */
export async function fitSavepoint(
  file: Pick<SavepointFile, "sections" | "readSection">,
  topology: RestoredTopology,
): Promise<Section[]> {
  const fitted = fitSections(file.sections, topology);
  for (const [index, section] of fitted.entries()) {
    const { groupingFields, tasks, taskIndex } = section;
    if (section.kind === "window") await requireSameInputs(file.readSection(index), section.component, topology);
    if (groupingFields === undefined) continue;
    for await (const entries of parseEntries(file.readSection(index)))
      for (const [key] of entries)
        if (chooseTaskOfKey(key, groupingFields, tasks) !== taskIndex) throw ungroupedKeyError(section, key);
  }
  return fitted;
}

async function requireSameInputs(
  windowSection: AsyncIterable<Uint8Array>,
  boltId: string,
  { description }: RestoredTopology,
): Promise<void> {
  const inputs = listWindowInputs(description.components, boltId);
  for await (const entries of parseEntries(windowSection))
    for (const [header] of entries)
      if (!fitsInputs(JSON.parse(header) as RecordHeader, inputs)) throw changedInputError(boltId);
}
