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
 * Returns the methods with which YAML declares a component's streams and conf, and the component methods that report
 * them.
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
