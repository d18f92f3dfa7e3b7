/** Forwards checkpoint markers on behalf of a stateless bolt. Source: CheckpointTupleForwarder of Storm 2.8. */

import { BasicBoltExecutor, WrappingBolt } from "../coordination/index.ts";
import type {
  BoltComponent,
  Conf,
  OutputCollector,
  OutputFieldsDeclarer,
  TopologyContext,
  Tuple,
} from "../topology/index.ts";
import { createAnchoringCollector } from "./anchoring-collector.ts";
import { CheckpointMarkers, declareCheckpoints, isMarker } from "./checkpoint-markers.ts";

export class CheckpointForwarder extends WrappingBolt {
  private markers!: CheckpointMarkers;

  constructor(bolt: BoltComponent) {
    super(bolt.componentKind === "basic-bolt" ? new BasicBoltExecutor(bolt) : bolt);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    declareCheckpoints(declarer);
    return this.bolt.declareOutputFields(declarer);
  }

  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void | Promise<void> {
    this.markers = new CheckpointMarkers(context, collector, null);
    const anchoring = createAnchoringCollector(collector, (tuple) => collector.ack(tuple));
    return this.bolt.prepare(conf, context, anchoring);
  }

  execute(tuple: Tuple): void | Promise<void> {
    return isMarker(tuple) ? this.markers.take(tuple) : this.bolt.execute(tuple);
  }
}
