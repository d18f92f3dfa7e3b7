/**
 * The names by which people know components. Trident and LinearDRPCTopologyBuilder generate ids such as `b-1` and
 * `bolt2`, so these components are named after the user's class or operation. A browser can load this file.
 */
import { isBatchCoordinatorId } from "./topology-id.ts";

/** A builder that generates a component's id puts the user's name for it into the component's conf, under this key. */
export const componentLabelKey = "storm-lab.component.label";

export interface LabelledComponent {
  readonly id: string;
  /** It need not be unique. If it is absent or empty, the id is the name. */
  readonly label?: string | undefined;
}

/** Maps the ids of one topology to unique names, and back. No name is the id of another component. */
export class ComponentNames {
  readonly #names = new Map<string, string>();

  /** Equal labels become `Split`, `Split-2` … in the order of their ids, however `components` is sorted. */
  constructor(components: readonly LabelledComponent[] = []) {
    const taken = new Set(components.map(({ id }) => id));
    const toSortKey = (id: string) => id.replace(/\d+/, (digits) => digits.padStart(6, "0"));
    for (const { id, label: given } of components.toSorted((a, b) => (toSortKey(a.id) < toSortKey(b.id) ? -1 : 1))) {
      const label = isBatchCoordinatorId(id) ? "batch-coordinator" : given;
      if (!label || label === id) continue;
      let name = label;
      for (let copy = 2; taken.has(name); copy++) name = `${label}-${copy}`;
      taken.add(name);
      this.#names.set(id, name);
    }
  }

  /** Lists the components whose names differ from their ids. The constructor makes the same names of this list. */
  listLabels(): { id: string; label: string }[] {
    return [...this.#names].map(([id, label]) => ({ id, label }));
  }

  /** Returns the name to show. A component without a label, or an unknown one, is shown by its id. */
  getName(id: string): string {
    return this.#names.get(id) ?? id;
  }

  /** Returns the id for what a user has typed. Anything but a name comes back unchanged. */
  getId(nameOrId: string): string {
    return [...this.#names].find(([, name]) => name === nameOrId)?.[0] ?? nameOrId;
  }
}

/** Returns the label in a component's conf, if it has one. */
export function readComponentLabel(conf: Readonly<Record<string, unknown>>): string | undefined {
  const label = conf[componentLabelKey];
  return typeof label === "string" ? label : undefined;
}

/** Names the components of a topology's description. For a topology in Thrift, see `nameComponents`. */
export function nameComponentSpecs(
  components: readonly { readonly id: string; readonly conf: Readonly<Record<string, unknown>> }[],
): ComponentNames {
  return new ComponentNames(components.map(({ id, conf }) => ({ id, label: readComponentLabel(conf) })));
}
