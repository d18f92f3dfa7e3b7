/**
 * `FluxShellSpout` and `FluxShellBolt` of `org.apache.storm.flux.wrappers`. They are components that run as processes.
 * The YAML file declares their output fields, so no subclass is needed.
 */
import { ShellBolt, ShellSpout } from "../../multilang/index.ts";
import { defaultStreamId, type OutputFieldsDeclarer } from "../../topology/index.ts";

type Names = readonly string[];

export class FluxShellSpout extends ShellSpout {
  constructor(command: Names, outputFields?: Names) {
    super(...command.map(String));
    Object.assign(this, createYamlMethods(outputFields));
  }
}

export class FluxShellBolt extends ShellBolt {
  constructor(command: Names, outputFields?: Names) {
    super(...command.map(String));
    Object.assign(this, createYamlMethods(outputFields));
  }
}

/**
 * Returns the setters that a YAML file calls to declare a component's streams and conf, together with the component
 * methods that pass those declarations to the topology builder.
 */
function createYamlMethods(outputFields?: Names) {
  const streams = new Map(outputFields === undefined ? [] : [[defaultStreamId, outputFields]]);
  const conf: Record<string, unknown> = {};
  return {
    setDefaultStream: (fields: Names) => void streams.set(defaultStreamId, fields),
    setNamedStream: (id: string, fields: Names) => void streams.set(id, fields),
    addComponentConfig: (key: string, value: unknown) => void Object.assign(conf, { [key]: value }),
    declareOutputFields: (declarer: OutputFieldsDeclarer) => {
      for (const [id, fields] of streams) declarer.declareStream(id, fields.map(String));
    },
    getComponentConfiguration: () => conf,
  };
}
