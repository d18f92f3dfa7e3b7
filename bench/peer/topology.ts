/** The measured topologies for storm-lab. java/topology.java has the same for Apache Storm. */
import {
  Config,
  LinearDRPCTopologyBuilder,
  type StormTopology,
  TopologyBuilder,
  type TopologyDefinition,
} from "storm-lab";
import {
  AsyncCountBolt,
  AsyncSplitBolt,
  ComputeBolt,
  CountBolt,
  ExclaimBolt,
  MixedSplitBolt,
  PassBolt,
  ProcessSplitBolt,
  RowSpout,
  SinkBolt,
  SplitBolt,
  StatefulCountBolt,
  StreamsSpout,
} from "./components.ts";
import type { TopologyOptions } from "./options.ts";
import { buildTridentWordCount } from "./trident.ts";

const maxPending = 1000;
const batchesPending = 3;
const wideTasks = 16;
const deepBolts = 10;
const streamBolts = 10;

export default function peerTopology([text = ""]: readonly string[]): TopologyDefinition {
  const options = JSON.parse(text) as TopologyOptions;
  const conf = new Config().setNumWorkers(options.workers);
  if (!options.acked) conf.setNumAckers(0);
  // In Trident, the pending limit counts batches. The 1 ms interval starts batches without a pause.
  else if (options.batchSize !== undefined)
    conf.setMaxSpoutPending(batchesPending).put("topology.trident.batch.emit.interval.millis", 1);
  // A stateful bolt acks only at checkpoints, so a limit would stall its spout.
  else if (!isTrident(options) && options.counter !== "stateful bolt") conf.setMaxSpoutPending(maxPending);
  for (const [key, value] of Object.entries(options.conf)) conf.put(key, value);
  return { name: options.name, conf, topology: buildTopology(options) };
}

function isTrident({ shape, tridentState }: TopologyOptions): boolean {
  return shape === "trident" || tridentState !== undefined;
}

function buildTopology(options: TopologyOptions): StormTopology {
  if (isTrident(options)) return buildTridentWordCount(options);
  return options.shape === "exclamation" ? buildExclamation() : buildStreaming(options);
}

function buildExclamation(): StormTopology {
  const builder = new LinearDRPCTopologyBuilder("exclamation");
  builder.addBolt(new ExclaimBolt(), 3);
  return builder.createRemoteTopology();
}

function buildStreaming(options: TopologyOptions): StormTopology {
  const builder = new TopologyBuilder();
  wire(builder, options);
  return builder.createTopology();
}

function wire(builder: TopologyBuilder, options: TopologyOptions): void {
  const { shape, folder } = options;
  builder.setSpout("spout", () => (shape === "streams" ? new StreamsSpout(options) : new RowSpout(options)));
  const createSink = () => new SinkBolt(folder);
  switch (shape) {
    case "wide":
      builder.setBolt("sink", createSink, wideTasks).allGrouping("spout");
      break;
    case "deep":
      for (let bolt = 1; bolt < deepBolts; bolt++)
        builder
          .setBolt(`pass-${bolt}`, () => new PassBolt())
          .shuffleGrouping(bolt === 1 ? "spout" : `pass-${bolt - 1}`);
      builder.setBolt("sink", createSink).shuffleGrouping(`pass-${deepBolts - 1}`);
      break;
    case "fat":
      builder.setBolt("pass", () => new PassBolt(), 4).shuffleGrouping("spout");
      builder.setBolt("sink", createSink, 2).allGrouping("pass");
      break;
    case "compute":
      builder.setBolt("compute", () => new ComputeBolt(), options.executors).shuffleGrouping("spout");
      builder.setBolt("sink", createSink).shuffleGrouping("compute");
      break;
    case "streams":
      for (let bolt = 0; bolt < streamBolts; bolt++) {
        const declarer = builder.setBolt(`sink-${bolt}`, createSink);
        StreamsSpout.streams.forEach((stream, index) => {
          if (index % streamBolts === bolt) declarer.shuffleGrouping("spout", stream);
        });
      }
      break;
    default:
      builder.setBolt("split", () => splitBolt(options), 4).shuffleGrouping("spout");
      builder.setBolt("count", () => countBolt(options), 2).fieldsGrouping("split", ["word"]);
  }
}

function countBolt({ shape, folder, counter }: TopologyOptions): CountBolt | StatefulCountBolt {
  if (counter === "stateful bolt") return new StatefulCountBolt(folder);
  return shape === "async" ? new AsyncCountBolt(folder) : new CountBolt(folder);
}

function splitBolt({ shape, folder }: TopologyOptions): SplitBolt | MixedSplitBolt | ProcessSplitBolt {
  if (shape === "async") return new AsyncSplitBolt();
  if (shape === "python") return new ProcessSplitBolt("python3", `${folder}/../resources/split.py`);
  if (shape === "lab-python") return new ProcessSplitBolt("python3", `${folder}/../resources/lab/split.py`);
  if (shape === "node") return new ProcessSplitBolt("node", `${folder}/../resources/split.js`);
  return shape === "mixed" ? new MixedSplitBolt() : new SplitBolt();
}
