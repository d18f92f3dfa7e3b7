/** A word count whose spout has one sentence, and emits it again whenever it fails. */
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
} from "../../../storm/topology/index.ts";
import { CountBolt, SplitBolt } from "../word-count.ts";

/** Exposes the state of the topology's tasks. */
export class TopologyProbe {
  /** How often the spout's `ack` and `fail` were called. */
  acked = 0;
  failed = 0;
  /** The counting bolt's count for each word. */
  counts: ReadonlyMap<string, number> = new Map();
}

const sentence = "hello storm";

export function buildOneSentenceTopology(insight: TopologyProbe): StormTopology {
  const builder = new TopologyBuilder();
  const createCountBolt = () => {
    const bolt = new CountBolt();
    insight.counts = bolt.counts;
    return bolt;
  };
  builder.setSpout("spout", () => new OneSentenceSpout(insight), 1);
  builder.setBolt("split", () => new SplitBolt(), 1).shuffleGrouping("spout");
  builder.setBolt("count", createCountBolt, 1).fieldsGrouping("split", ["word"]);
  return builder.createTopology();
}

class OneSentenceSpout extends BaseRichSpout {
  readonly #insight: TopologyProbe;
  #collector: SpoutOutputCollector | null = null;
  #isDue = true;

  constructor(insight: TopologyProbe) {
    super();
    this.#insight = insight;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["sentence"]);
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#collector = collector;
  }

  override nextTuple(): void {
    if (!this.#isDue) return;
    this.#isDue = false;
    this.#collector?.emit([sentence], 1);
  }

  override ack(): void {
    this.#insight.acked++;
  }

  override fail(): void {
    this.#isDue = true;
    this.#insight.failed++;
  }
}
