/** Derives readable component names from a Thrift topology. Supports both engines, and both TypeScript and Java. */
import { getComponentConf, type StormTopology } from "../../platform/wire/thrift/index.ts";
import { ComponentNames, readComponentLabel } from "../topology/index.ts";
import { labelLinearBolt, labelTridentComponent } from "./java-labels.ts";
import type { NimbusCalls } from "./nimbus-client.ts";

/**
 * Derives the component names from the result of `getTopology` or `getUserTopology`. If the user chose a component's
 * id, that id is its name.
 */
export function nameComponents({ spouts, bolts }: Pick<StormTopology, "spouts" | "bolts">): ComponentNames {
  const labelJava = (id: string, bytes: Uint8Array | undefined) => {
    if (bytes === undefined) return undefined;
    if (bolts.has("prepare-request") && /^bolt\d+$/.test(id)) return labelLinearBolt(bytes);
    return /^(b-\d|spout[-\d])/.test(id) ? labelTridentComponent(bytes) : undefined;
  };
  return new ComponentNames(
    [...spouts, ...bolts].map(([id, spec]) => {
      const object = "bolt_object" in spec ? spec.bolt_object : spec.spout_object;
      const conf = getComponentConf(spec);
      return { id, label: readComponentLabel(conf) ?? labelJava(id, object.serialized_java) };
    }),
  );
}

/** `id` is the topology id. Rejects with NotAliveException. */
export async function fetchComponentNames(
  calls: Pick<NimbusCalls, "getUserTopology">,
  id: string,
): Promise<ComponentNames> {
  return nameComponents(await calls.getUserTopology({ id }));
}

const topologiesMax = 1000;

/** Caches component names by topology id, because they never change for a given id. */
export class ComponentNameCache {
  readonly #calls: Pick<NimbusCalls, "getUserTopology">;
  readonly #entries = new Map<string, { readonly request: Promise<ComponentNames>; names?: ComponentNames }>();

  constructor(calls: Pick<NimbusCalls, "getUserTopology">) {
    this.#calls = calls;
  }

  /** Never rejects: if nimbus does not respond, the ids serve as names, and the next call asks again. */
  async fetch(id: string): Promise<ComponentNames> {
    if (this.#entries.size > topologiesMax) this.#entries.clear();
    const entry = this.#entries.get(id) ?? { request: fetchComponentNames(this.#calls, id) };
    this.#entries.set(id, entry);
    try {
      entry.names = await entry.request;
    } catch {
      this.#entries.delete(id);
    }
    return entry.names ?? new ComponentNames();
  }

  /** Returns the names that `fetch` has cached so far, without waiting. */
  get(id: string): ComponentNames {
    return this.#entries.get(id)?.names ?? new ComponentNames();
  }
}
