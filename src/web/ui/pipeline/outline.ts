/** Describes each component of a topology in the user's terms, and locates its Kafka offsets. */

import { type LagSource, type OffsetReader, readLagConf } from "../../../connectors/index.ts";
import { getComponentConf, type StormTopology } from "../../../platform/wire/thrift/index.ts";
import { isLoopback } from "../../../runtime/index.ts";
import { parseRoute } from "../../../services/routes.ts";
import { nameComponents, type UiPipeline } from "../../../storm/client/index.ts";
import { isCoordinationId, isSystemId } from "../../../storm/client/ui-snapshot.ts";
import {
  type Conf,
  isWindowed,
  listStreamPositionPaths,
  listTridentStates,
  resolveStatePath,
  savepointKeys,
  sinkAddressKey,
  type TridentOutline,
  tridentOutlineKey,
} from "../../../storm/topology/index.ts";
import { type JavaOutline, outlineJavaComponent } from "./java-outline.ts";
import { type OffsetStore, readJavaOffsets, readTridentOffsets } from "./trident-offsets.ts";

export interface ComponentOutline extends Omit<UiPipeline["components"][number], "lag"> {
  readonly sources: readonly (LagSource & { readonly readOffsets?: OffsetReader })[];
  /** True if the component's tasks may report a `TaskProgress`. */
  readonly hasProgress: boolean;
}

/** `store` is not accessed until one of the returned `readOffsets` functions is called. `routes` come from nimbus. */
export function outlineTopology(
  { spouts, bolts }: StormTopology,
  topologyConf: Conf,
  store: OffsetStore,
  routes: readonly string[] = [],
): ComponentOutline[] {
  const components = [...spouts, ...bolts].map(([id, spec]) => {
    const object = "bolt_object" in spec ? spec.bolt_object : spec.spout_object;
    const bytes = "serialized_java" in object ? object.serialized_java : undefined;
    return { id, bytes, conf: getComponentConf(spec) };
  });
  const names = nameComponents({ spouts, bolts });
  const usesMysql = JSON.stringify(topologyConf).includes("mysql://");
  const createReader = (stream: string): OffsetReader => {
    const listStreams = (conf: Conf) => (conf[savepointKeys.streams] ?? []) as readonly string[];
    const conf = { ...topologyConf, ...components.find((each) => listStreams(each.conf).includes(stream))?.conf };
    const [path] = listStreamPositionPaths(listStreams(conf));
    const topologyName = String(topologyConf["topology.name"]);
    return () => readTridentOffsets(store, resolveStatePath({ conf, topologyName }, path), stream);
  };
  return components
    .filter(({ id }) => !isSystemId(id) && !isCoordinationId(id))
    .map(({ id, bytes, conf }) => {
      const trident = conf[tridentOutlineKey] as TridentOutline | undefined;
      const java = bytes === undefined ? null : outlineJavaComponent(bytes);
      const sources: ComponentOutline["sources"] =
        trident?.sources.map((each) => (each.groupId ? each : { ...each, readOffsets: createReader(each.stream) })) ??
        listSpoutSources(conf, java?.source ?? null, store);
      const services = [...sources.map(() => "Kafka"), ...(java?.services ?? listServices(conf))];
      return {
        id,
        label: names.getName(id),
        services: [...new Set(services)].map((name) => (name === "JDBC" && usesMysql ? "MySQL" : name)),
        isCombining: java?.isCombining ?? false,
        sources: sources.map((each) => ({
          ...each,
          bootstrapServers: mapBrokers(each.bootstrapServers, topologyConf, routes),
        })),
        hasProgress: trident !== undefined || isWindowed(conf) || isWindowed(topologyConf),
      };
    });
}

function listSpoutSources(conf: Conf, trident: JavaOutline["source"], store: OffsetStore): ComponentOutline["sources"] {
  if (trident !== null)
    return [{ ...trident, readOffsets: (partitions) => readJavaOffsets(store, trident.stream, partitions) }];
  const source = readLagConf(conf);
  return source === null ? [] : [source];
}

function listServices(conf: Conf): string[] {
  return [...listTridentStates(conf).map(({ address }) => address), conf[sinkAddressKey]]
    .filter((address) => typeof address === "string")
    .map((address) => {
      if (/^rediss?:\/\//.test(address)) return "Redis";
      return /:\d+$/.test(address) ? "Kafka" : "SQLite";
    });
}

/**
 * Returns the brokers that a Java worker really uses. storm-lab's agent redirects Kafka clients to the cluster's own
 * Kafka, unless the configured host is explicitly allowed. A broker may answer at a loopback address, so that counts as
 * redirected only once it is among the topology's recorded `routes`.
 */
function mapBrokers(bootstrapServers: string, topologyConf: Conf, routes: readonly string[]): string {
  const options = JSON.stringify(topologyConf);
  const own = /-Dstorm-lab\.service\.kafka=([\w.:]+)/.exec(options)?.[1];
  const allowed = /-Dstorm-lab\.allowed\.hosts=([\w.,-]*)/.exec(options)?.[1]?.split(",") ?? [];
  const isKept = (address: string) => {
    const host = address.replace(/:\d+$/, "");
    return (
      allowed.includes(host) || (isLoopback(host) && !routes.some((each) => parseRoute(each)?.address === address))
    );
  };
  return own === undefined || bootstrapServers.split(",").some((each) => isKept(each.trim())) ? bootstrapServers : own;
}
