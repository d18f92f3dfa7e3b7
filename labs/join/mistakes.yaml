# Wrong edits of the solution. `lab verify` checks that each fails for this reason. Students do not get this file.
result:
  - name: treats a fare of 0 as missing
    edit: pair-bolt.ts
    from: "pair.cents !== undefined"
    to: "pair.cents"
    fails: { reason: wrong-result, values: [emil, 0] }
at-least-once:
  - name: joins in a window
    edit: topology.ts
    from: 'import { PairBolt } from "./pair-bolt.ts";'
    to: |
      import { Duration, JoinBolt } from "storm-lab";
      class PairBolt extends JoinBolt {
        constructor() {
          super("rides", "ride");
          this.join("fares", "ride", "rides").select("ride, driver, cents").withTumblingWindow(Duration.seconds(10));
        }
      }
    fails: late-replay
  - name: keeps the halves in a Map
    edit: topology.ts
    from: 'import { PairBolt } from "./pair-bolt.ts";'
    to: |
      import { BaseBasicBolt } from "storm-lab";
      class PairBolt extends BaseBasicBolt {
        pairs = new Map();
        execute(tuple, collector) {
          const [ride, value] = tuple.getValues();
          const pair = { ...this.pairs.get(ride), [tuple.getSourceComponent()]: value };
          this.pairs.set(ride, pair);
          if ("rides" in pair && "fares" in pair) collector.emit([ride, pair.rides, pair.fares]);
        }
        declareOutputFields(declarer) {
          return declarer.declare(["ride", "driver", "cents"]);
        }
      }
    fails: state-in-memory
exactly-once:
  - name: does not remember the rides
    edit: earnings-bolt.ts
    from: "this.state.put(ride, 1);"
    to: ""
    fails: replay-counted
  # This is right on inputs/morning.txt, so only the generated input exposes it.
  - name: mistakes an equal fare for a replay
    edit: earnings-bolt.ts
    from: '${tuple.getStringByField("ride")}'
    to: '${driver} ${tuple.getNumberByField("cents")}'
    fails: out/check-input
