/**
 * Reads a topology's description from Storm's Thrift. Nimbus and workers use it without loading the topology's code.
 */

import type {
  Bolt,
  ComponentCommon,
  ComponentObject,
  SpoutSpec,
  StormTopology,
} from "../../../platform/wire/thrift/index.ts";
import {
  type ComponentKind,
  type ComponentSpec,
  type Conf,
  Constants,
  findCycles,
  restoreGroupings,
  type StreamSpec,
  type TopologyDescription,
} from "../../topology/index.ts";
import { foreignComponentError } from "../errors/code-errors.ts";
import { groupingFromThrift } from "./grouping.ts";
import { confFromJson } from "./json-conf.ts";
import { isOurComponent } from "./to-thrift.ts";

/**
 * Every bolt comes back as a rich bolt, because only the code knows which are basic. Throws SL-TOPOLOGY-FOREIGN for a
 * component or grouping that is a Java object.
 */
export function topologyFromThrift(topology: StormTopology): TopologyDescription {
  const all = new Map<string, ComponentCommon>();
  for (const [id, { common }] of [...topology.spouts, ...topology.bolts]) all.set(id, common);
  const spouts = [...topology.spouts].map(([id, { spout_object, common }]: [string, SpoutSpec]) =>
    toComponentSpec(id, "spout", spout_object, common, all),
  );
  const bolts = [...topology.bolts].map(([id, { bolt_object, common }]: [string, Bolt]) =>
    toComponentSpec(id, "rich-bolt", bolt_object, common, all),
  );
  const components = [...spouts, ...bolts].map(restoreGroupings).sort((a, b) => (a.id < b.id ? -1 : 1));
  const warnings = findCycles(components).map((cycle) => ({
    en: `the components ${cycle.join(" → ")} form a cycle`,
    zh: `组件 ${cycle.join(" → ")} 构成了一个环`,
  }));
  return Object.freeze({ components: Object.freeze(components), warnings });
}

function toComponentSpec(
  id: string,
  kind: ComponentKind,
  object: ComponentObject,
  common: ComponentCommon,
  all: ReadonlyMap<string, ComponentCommon>,
): ComponentSpec {
  const shell = toShellSpec(id, object);
  // Ignore a subscription to ticks, because they are delivered with or without one.
  const named = common.inputs.filter(([{ componentId }]) => componentId !== Constants.SYSTEM_COMPONENT_ID);
  const inputs = named.map(([{ componentId, streamId }, grouping]) => {
    const sourceFields = all.get(componentId)?.streams.get(streamId)?.output_fields ?? [];
    return { componentId, streamId, grouping: groupingFromThrift(grouping, sourceFields, id) };
  });
  const streams = [...common.streams].map(([streamId, { output_fields: fields, direct }]): [string, StreamSpec] => [
    streamId,
    Object.freeze({ fields, direct }),
  ]);
  return Object.freeze({
    id,
    kind,
    parallelismHint: common.parallelism_hint ?? 1,
    streams: Object.freeze(Object.fromEntries(streams)),
    inputs: Object.freeze(inputs),
    conf: parseConf(id, common),
    ...(shell === undefined ? {} : { shell }),
  });
}

function parseConf(id: string, { json_conf }: ComponentCommon): Conf {
  return json_conf === undefined || json_conf === ""
    ? {}
    : confFromJson(json_conf, { en: `the configuration of component "${id}"`, zh: `组件“${id}”的配置` });
}

/** Returns undefined for a component that the archive's module creates. */
function toShellSpec(id: string, object: ComponentObject): ComponentSpec["shell"] {
  if (object.serialized_java !== undefined)
    throw foreignComponentError(id, { en: "a serialized Java object", zh: "序列化的 Java 对象" });
  if (object.java_object !== undefined)
    throw foreignComponentError(id, {
      en: `the Java class ${object.java_object.full_class_name}`,
      zh: `一个 Java 类 ${object.java_object.full_class_name}`,
    });
  const { shell } = object;
  return isOurComponent(shell, id) ? undefined : [shell.execution_command ?? "", shell.script ?? ""];
}
