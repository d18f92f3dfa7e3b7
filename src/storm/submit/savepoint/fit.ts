/** Finds the component that loads each section of a savepoint, before anything is changed. This code is pure. */
import { hasState, type Section } from "../../savepoint/index.ts";
import { isRenamed } from "../../stateful/identity/index.ts";
import {
  type Conf,
  countTasks,
  formatGroupings,
  isWindowed,
  resolveStatePath,
  savepointKeys,
  stateKeys,
  type TopologyDescription,
} from "../../topology/index.ts";
import {
  changedSourceError,
  missingComponentError,
  missingNameError,
  regroupedBoltError,
  resizedBoltError,
  sharedStreamError,
} from "./misfit-errors.ts";

export interface RestoredTopology {
  readonly name: string;
  readonly description: Pick<TopologyDescription, "components">;
  /** The topology's own conf. */
  readonly conf: Conf;
}

type Component = TopologyDescription["components"][number];

/**
 * Returns the sections in the same order, each with the id that its component has now. Trident renumbers its components
 * when the topology changes, so its states and streams are found by their names. Throws SL-SAVEPOINT-RESTORE if a
 * section matches no component.
 */
export function fitSections(sections: readonly Section[], { description, conf }: RestoredTopology): Section[] {
  return sections.map((section) => {
    const component = findComponent(section, sections, description.components);
    if (section.kind === "files" && !readsFiles(component, section))
      throw changedSourceError(section.name ?? component.id);
    const tasks = countTasks(component.parallelismHint, { ...conf, ...component.conf });
    // With one task before or afterwards, the grouping has not separated any keys, or will not.
    if (tasks > 1 && section.tasks > 1 && isRenamed(section.groupings ?? [], formatGroupings(component)))
      throw regroupedBoltError(section);
    if (section.kind !== "bolt" || tasks === section.tasks) return { ...section, component: component.id };
    const groupingFields = countGroupingFields(component);
    if (groupingFields === null) throw resizedBoltError(section, tasks);
    return { ...section, groupingFields };
  });
}

/** Returns the ids of the stateful components that have no section. `fitted` is the result of `fitSections`. */
export function listUnsavedComponents(fitted: readonly Section[], { description }: RestoredTopology): string[] {
  return description.components
    .filter(
      ({ id, conf }) => hasState(conf) && !fitted.some(({ component, kind }) => component === id && kind !== "window"),
    )
    .map(({ id }) => id);
}

/** Throws SL-STATE-MISMATCH if the topology would overwrite a stream position of one of the running `others`. */
export function requireOwnStreams(topology: RestoredTopology, others: readonly RestoredTopology[]): void {
  // Only streams with a database can conflict, because any other stream gets a new, unshared generation.
  const components = topology.description.components.filter(({ conf }) => conf[stateKeys.kind] === "database");
  const paths = listStreamPaths({ ...topology, description: { components } });
  for (const other of others) {
    const shared = listStreamPaths(other).find((path) => paths.includes(path));
    if (shared !== undefined) throw sharedStreamError(shared, other.name);
  }
}

/** A description that an older release has submitted doesn't say which of its streams read files. */
function readsFiles({ conf }: Component, { name }: Section): boolean {
  const streams = conf[savepointKeys.fileStreams] as string[] | undefined;
  return name === undefined || streams === undefined || streams.includes(name);
}

/** Returns null if not all inputs of the bolt are grouped by the same number of fields. */
function countGroupingFields({ inputs }: Component): number | null {
  const counts = inputs
    .filter(({ streamId }) => streamId !== "$checkpoint")
    .map(({ grouping }) => (grouping.type === "fields" ? grouping.fields.length : 0));
  const [first = 0] = counts;
  return first > 0 && counts.every((count) => count === first) ? first : null;
}

function findComponent(section: Section, sections: readonly Section[], components: readonly Component[]): Component {
  const { component: id, kind, name } = section;
  const candidates = components.filter(({ conf }) => maySave(conf, section));
  const same = candidates.find((each) => each.id === id);
  if (name === undefined) {
    if (same === undefined) throw missingComponentError(id);
    return same;
  }
  const named = candidates.filter((each) => listNames(each, kind)?.includes(name));
  if (same !== undefined && named.includes(same)) return same;
  const isUnique = sections.every((each) => each.kind !== kind || each.name !== name || each.component === id);
  const [only] = named;
  if (only !== undefined && named.length === 1 && isUnique) return only;
  // A custom state factory can create any state, so the check is left to the task when it opens.
  if (same !== undefined && listNames(same, kind) === null) return same;
  throw named.length === 0
    ? missingNameError(kind === "trident" ? "state" : "stream", name)
    : missingComponentError(id);
}

/** Returns true if a component with this conf saves sections like this one. */
function maySave(conf: Conf, { kind, name }: Section): boolean {
  switch (kind) {
    case "trident":
      return savepointKeys.states in conf;
    case "bolt":
      return conf[stateKeys.kind] === "keyed";
    case "window":
      return isWindowed(conf);
    case "kafka":
      return conf[stateKeys.kind] === "kafka";
    case "files":
    case "positions":
      if (name !== undefined && savepointKeys.states in conf) return false;
      return conf[stateKeys.kind] === "position" || conf[stateKeys.kind] === "database";
  }
}

/** Returns the names that the component's sections have. Returns null if they are not known. */
function listNames({ conf }: Component, kind: Section["kind"]): readonly string[] | null {
  const streams = conf[savepointKeys.streams] as string[] | undefined;
  if (streams !== undefined) return kind === "files" ? streams : [streams.join("+")];
  return (conf[savepointKeys.stateNames] ?? null) as string[] | null;
}

function listStreamPaths({ name, description, conf }: RestoredTopology): string[] {
  return description.components.flatMap(({ conf: own }) =>
    ((own[savepointKeys.streams] ?? []) as string[]).map((stream) =>
      resolveStatePath({ conf: { ...conf, ...own }, topologyName: name }, stream),
    ),
  );
}
