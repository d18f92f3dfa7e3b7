/** Writes a topology's description in Storm's Thrift, which nimbus stores and every Storm can read. */

import type {
  ComponentCommon,
  ComponentObject,
  GlobalStreamId,
  Grouping,
  ShellComponent,
  StormTopology,
} from "../../../platform/wire/thrift/index.ts";
import type { ComponentSpec, TopologyDescription } from "../../topology/index.ts";
import { hideStatePasswords } from "../../topology/index.ts";
import { groupingToThrift } from "./grouping.ts";
import { confToJson } from "./json-conf.ts";

/**
 * Every component is written as a ShellComponent. Multilang components keep their command. TypeScript components use
 * this command, with arguments that identify them in the archive's module.
 */
const shellCommand = "storm-lab";
const scriptPrefix = "component ";

/**
 * Locates the storm-lab executable that is shipped as a blob to nodes without storm-lab. `program` is the blob's
 * `localname`, and `starter` is the script in it. `command` is relative to `resources`, where the process starts.
 */
export const bundledProgram = { program: "storm-lab", starter: "start", command: "../storm-lab/start" } as const;

export interface ThriftOptions {
  /** True if storm-lab is shipped with the topology. */
  readonly isBundled?: boolean;
}

/** `entry` is the module in the archive, as the manifest names it. Throws SL-CONF-JSON. */
export function topologyToThrift(
  description: TopologyDescription,
  entry: string,
  { isBundled = false }: ThriftOptions = {},
): StormTopology {
  const command = isBundled ? bundledProgram.command : shellCommand;
  const byId = new Map(description.components.map((component) => [component.id, component]));
  const spouts: StormTopology["spouts"] = new Map(
    description.components
      .filter(({ kind }) => kind === "spout")
      .map((spec) => [
        spec.id,
        { spout_object: toComponentObject(spec, entry, command), common: toComponentCommon(spec, byId) },
      ]),
  );
  const bolts: StormTopology["bolts"] = new Map(
    description.components
      .filter(({ kind }) => kind !== "spout")
      .map((spec) => [
        spec.id,
        { bolt_object: toComponentObject(spec, entry, command), common: toComponentCommon(spec, byId) },
      ]),
  );
  return { spouts, bolts, state_spouts: new Map() };
}

/** Returns whether storm-lab runs this ShellComponent. */
export function isOurComponent({ execution_command = "", script = "" }: ShellComponent, id: string): boolean {
  const isProgram = execution_command === shellCommand || execution_command === bundledProgram.command;
  return isProgram && script.startsWith(scriptPrefix) && script.endsWith(`#${id}`);
}

function toComponentObject({ id, shell }: ComponentSpec, entry: string, command: string): ComponentObject {
  if (shell !== undefined) return { shell: { execution_command: shell[0], script: shell[1] } };
  return { shell: { execution_command: command, script: `${scriptPrefix}${entry}#${id}` } };
}

function toComponentCommon(spec: ComponentSpec, byId: ReadonlyMap<string, ComponentSpec>): ComponentCommon {
  const streams = Object.entries(spec.streams).map(
    ([id, { fields, direct }]) => [id, { output_fields: fields, direct }] as const,
  );
  return {
    inputs: toThriftInputs(spec, byId),
    streams: new Map(streams),
    parallelism_hint: spec.parallelismHint,
    json_conf: confToJson(hideStatePasswords(spec.conf), {
      en: `the configuration of component "${spec.id}"`,
      zh: `组件“${spec.id}”的配置`,
    }),
  };
}

function toThriftInputs(
  { inputs }: ComponentSpec,
  byId: ReadonlyMap<string, ComponentSpec>,
): (readonly [GlobalStreamId, Grouping])[] {
  return inputs.map(({ componentId, streamId, grouping }) => {
    const sourceFields = byId.get(componentId)?.streams[streamId]?.fields ?? [];
    return [{ componentId, streamId }, groupingToThrift(grouping, sourceFields)] as const;
  });
}
