/**
 * Sends one word from one worker to another. Records the ack and the calls of `close()` and `cleanup()` in the file
 * given as its argument.
 */
import { appendFileSync } from "node:fs";
import {
  BaseBasicBolt,
  BaseRichSpout,
  type Conf,
  Config,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
} from "storm-lab";

export default function orderlyEnd([file = ""]: readonly string[]): TopologyDefinition {
  const note = (event: string) => appendFileSync(file, `${event}\n`);

  class OneWordSpout extends BaseRichSpout {
    #collector!: SpoutOutputCollector;
    #isDue = true;

    override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
      this.#collector = collector;
    }

    override nextTuple(): void {
      if (this.#isDue) this.#collector.emit(["storm"], 1);
      this.#isDue = false;
    }

    override ack(): void {
      note("ack");
    }

    override fail(): void {
      this.#isDue = true;
    }

    override close(): void {
      note("close");
    }

    override declareOutputFields(declarer: OutputFieldsDeclarer) {
      return declarer.declare(["word"]);
    }
  }

  class NotingBolt extends BaseBasicBolt {
    override execute(): void {}

    override cleanup(): void {
      note("cleanup");
    }
  }

  const builder = new TopologyBuilder();
  builder.setSpout("spout", () => new OneWordSpout());
  builder.setBolt("bolt", () => new NotingBolt()).shuffleGrouping("spout");
  const conf = new Config();
  conf.setNumWorkers(2);
  return { name: "orderly-end", conf, topology: builder.createTopology() };
}
