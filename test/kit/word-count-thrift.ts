/** A word count in Storm's Thrift format, for tests of code that accepts topologies without running them. */

import type { StormTopology } from "../../src/platform/wire/thrift/index.ts";
import type { TopologyDescription } from "../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../src/storm/user-code/index.ts";

/** A spout of sentences, a bolt that splits them, and one that counts words. */
export function buildWordCountThrift(hints: { readonly split?: number; readonly count?: number } = {}): StormTopology {
  const stream = (...fields: string[]) => ({ default: { fields, direct: false } });
  const description: TopologyDescription = {
    warnings: [],
    components: [
      {
        id: "count",
        kind: "rich-bolt",
        parallelismHint: hints.count ?? 2,
        conf: {},
        streams: {},
        inputs: [{ componentId: "split", streamId: "default", grouping: { type: "fields", fields: ["word"] } }],
      },
      { id: "sentences", kind: "spout", parallelismHint: 1, conf: {}, inputs: [], streams: stream("sentence") },
      {
        id: "split",
        kind: "rich-bolt",
        parallelismHint: hints.split ?? 2,
        conf: {},
        streams: stream("word"),
        inputs: [{ componentId: "sentences", streamId: "default", grouping: { type: "shuffle" } }],
      },
    ],
  };
  return topologyToThrift(description, "topology.ts");
}

/** The same word count with a spout in Java, so that it needs Java workers. */
export function buildJavaWordCountThrift(): StormTopology {
  const topology = buildWordCountThrift();
  const spout_object = { serialized_java: new Uint8Array(1) };
  return { ...topology, spouts: new Map([...topology.spouts].map(([id, spout]) => [id, { ...spout, spout_object }])) };
}
