/** Checks a savepoint's file against a topology, before anything is changed. */
import { chooseTaskOfKey, parseEntries, type SavepointFile, type Section } from "../../savepoint/index.ts";
import { fitSections, type RestoredTopology } from "./fit.ts";
import { ungroupedKeyError } from "./misfit-errors.ts";

/** Like `fitSections`, but if a bolt's task count changed, also checks that its saved keys match its grouping. */
export async function fitSavepoint(
  file: Pick<SavepointFile, "sections" | "readSection">,
  topology: RestoredTopology,
): Promise<Section[]> {
  const fitted = fitSections(file.sections, topology);
  for (const [index, section] of fitted.entries()) {
    const { groupingFields, tasks, taskIndex } = section;
    if (groupingFields === undefined) continue;
    for await (const entries of parseEntries(file.readSection(index)))
      for (const [key] of entries)
        if (chooseTaskOfKey(key, groupingFields, tasks) !== taskIndex) throw ungroupedKeyError(section, key);
  }
  return fitted;
}
