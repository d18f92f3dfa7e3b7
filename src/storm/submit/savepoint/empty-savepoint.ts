/** Creates an empty savepoint for a Trident topology. Restoring it resets the streams and their states. */
import { formatEntries, type SavepointFile, type Section } from "../../savepoint/index.ts";
import { listSources, listStates, type Source } from "../../stateful/identity/index.ts";
import { type ComponentSpec, listStreamPositionPaths, savepointKeys } from "../../topology/index.ts";

interface Part {
  readonly section: Pick<Section, "kind" | "component" | "name" | "txid">;
  /** The znodes that a restore removes. */
  readonly paths: readonly string[];
}

export function createEmptySavepoint(topologyName: string, components: readonly ComponentSpec[]): SavepointFile {
  const states = listStates(topologyName, components).map(
    ({ name, component }): Part => ({
      section: { kind: "trident", component: component.id, name, txid: 0 },
      paths: [],
    }),
  );
  const parts = [...states, ...listSources(topologyName, components).flatMap(toPositionPart)];
  return {
    topologyName,
    createdAtMs: 0,
    sections: parts.map(({ section }) => ({ ...section, taskIndex: 0, tasks: 1, entries: 0, bytes: 0 })),
    async *readSection(index) {
      for (const path of parts[index]?.paths ?? []) yield formatEntries([[JSON.stringify(path), '""']]);
    },
    [Symbol.asyncDispose]: async () => {},
  };
}

function toPositionPart({ name, path, component: { id, conf } }: Source): Part[] {
  if (path === null) return [{ section: { kind: "kafka", component: id }, paths: [] }];
  const streams = conf[savepointKeys.streams] as string[] | undefined;
  if (streams === undefined) return [{ section: { kind: "positions", component: id }, paths: [path] }];
  return [{ section: { kind: "positions", component: id, name }, paths: listStreamPositionPaths(streams) }];
}
