/** Makes the states in which Trident's word counts keep their counts. */
import * as trident from "storm-lab/trident";
import type { TridentState } from "./options.ts";

/**
 * Creates the state factory. It avoids named imports of the state classes, because this file also runs on an earlier
 * commit that has no changelog state.
 */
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
