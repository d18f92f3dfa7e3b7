/** `org.apache.storm.flux.wrappers.bolts.LogInfoBolt`. It writes each tuple that it gets to the worker's log. */
import {
  BaseBasicBolt,
  type Conf,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../../topology/index.ts";

export class LogInfoBolt extends BaseBasicBolt {
  private context!: SystemContext;

  override prepare(_conf: Conf, context: TopologyContext): void {
    this.context = toSystemContext(context);
  }

  override execute(tuple: Tuple): void {
    this.context.runtime.log.info(formatTuple(tuple));
  }
}

/**
 * Formats a tuple like Storm's TupleImpl.toString, but without the ids:
 * a component that runs on Apache Storm does not get them.
 */
function formatTuple(tuple: Tuple): string {
  const values = tuple.getValues().map((value) => (typeof value === "string" ? value : JSON.stringify(value)));
  const source = `${tuple.getSourceComponent()}:${tuple.getSourceTask()}`;
  return `source: ${source}, stream: ${tuple.getSourceStreamId()}, [${values.join(", ")}]`;
}
