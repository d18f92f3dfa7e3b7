/** Finds the states of a Java topology, whose components are opaque apart from their class names. This code is pure. */
import { getComponentConf } from "./component-conf.ts";
import type { StormTopology } from "./storm/topology.ts";

type Conf = Readonly<Record<string, unknown>>;

export const javaMemoryProvider = "org.apache.storm.state.InMemoryKeyValueStateProvider";

/** The enum constant with its length, which tells it from UNCOMMITTED_EARLIEST. Such a spout ignores its offsets. */
const fromEarliest = "\u0000\u0008EARLIEST";

export function listStatefulBolts(topology: StormTopology): string[] {
  return listBoltsWithClass(topology, "org.apache.storm.topology.StatefulBoltExecutor");
}

export function listMemoryMapStates(topology: StormTopology): string[] {
  return listBoltsWithClass(topology, "org.apache.storm.trident.testing.MemoryMapState$Factory");
}

/**
 * Returns true if a Trident state may outlive its workers. Next to a MemoryMapState, such a state shows only by the
 * name of its factory.
 */
export function hasLastingTridentState(topology: StormTopology): boolean {
  const ids = listBoltsWithClass(topology, "org.apache.storm.trident.state.StateSpec");
  if (listMemoryMapStates(topology).length === 0) return ids.length > 0;
  return ids.some((id) => {
    const text = Buffer.from(topology.bolts.get(id)?.bolt_object.serialized_java ?? []).toString("latin1");
    const factories = text.match(/[a-z]\w*\.[\w.$]*Factory/g) ?? [];
    return factories.some((name) => !/org\.apache\.storm\.(trident|shade)\./.test(name));
  });
}

/** `position` names the offsets that a spout stores. Storm 1's spout has an id for a group. */
export function listKafkaSpouts({ spouts }: StormTopology): { id: string; position: string; resumes: boolean }[] {
  return [...spouts].flatMap(([id, spout]) => {
    const { "config.groupid": group, "config.id": oldGroup, "config.topics": topics } = getComponentConf(spout);
    const resumes = !Buffer.from(spout.spout_object.serialized_java ?? []).includes(fromEarliest);
    return typeof topics === "string" ? [{ id, position: `${group ?? oldGroup}/${topics}`, resumes }] : [];
  });
}

/** Returns the positions from which the topology's Kafka spouts resume. */
export function listKafkaPositions(topology: StormTopology): string[] {
  return listKafkaSpouts(topology).flatMap(({ position, resumes }) => (resumes ? [position] : []));
}

/** Returns the stateful bolts that a new worker would leave empty for good, because their Kafka spouts resume. */
export function listMemoryBolts(topology: StormTopology, conf: Conf): string[] {
  const isInMemory = (conf["topology.state.provider"] ?? javaMemoryProvider) === javaMemoryProvider;
  const bolts = isInMemory ? listStatefulBolts(topology) : [];
  return bolts.length > 0 && listKafkaPositions(topology).length > 0 ? bolts : [];
}

/** Like `listMemoryBolts`, but includes the Trident states that Kafka feeds. */
export function listJavaMemoryStates(topology: StormTopology, conf: Conf): string[] {
  const hasKafkaStream = listBoltsWithClass(topology, "storm.kafka.").length > 0;
  return [...listMemoryBolts(topology, conf), ...(hasKafkaStream ? listMemoryMapStates(topology) : [])];
}

/** Returns the ids of the bolts that hold an instance of the class. Java's serialization spells out each class name. */
function listBoltsWithClass({ bolts }: StormTopology, className: string): string[] {
  return [...bolts]
    .filter(([, { bolt_object }]) => Buffer.from(bolt_object.serialized_java ?? []).includes(className))
    .map(([id]) => id);
}
