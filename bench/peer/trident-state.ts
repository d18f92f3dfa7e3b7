/** Makes the states in which Trident's word counts keep their counts. */
import * as trident from "storm-lab/trident";
import type { TridentState } from "./options.ts";

/** The classes are not imported by name, since an earlier commit without the changelog loads this file, too. */
export function createCountsFactory(
  state: TridentState,
  folder: string,
): trident.StateFactory<trident.MapState<number>> {
  const database = `sqlite:${folder}/state.db`;
  switch (state) {
    case "memory":
      return new trident.MemoryMapStateFactory<number>("counts");
    case "rows":
      return new trident.DatabaseMapStateFactory<number>(database, "counts");
    case "changelog":
      return new trident.ChangelogMapStateFactory<number>(database, "counts");
  }
}
