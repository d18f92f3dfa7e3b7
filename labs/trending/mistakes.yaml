# Wrong edits of the solution. `lab verify` checks that each fails for this reason. Students do not get this file.
result:
  - name: uses five-second windows
    edit: topology.ts
    from: "Duration.seconds(10)"
    to: "Duration.seconds(5)"
    fails: { reason: wrong-result, values: [kickoff, 3, 5] }
  - name: compares ids by their numbers
    edit: window-bolt.ts
    from: 'post.getStringByField("id")'
    to: '`p${Number.parseInt(post.getStringByField("id").slice(1), 10)}`'
    fails: { reason: wrong-result, values: [tickets, 4] }
    hidden: true
at-least-once:
  - name: has no late-tuple stream
    edit: topology.ts
    from: |-
      .withLateTupleStream("late");
        const builder = new TopologyBuilder();
        builder.setSpout("posts", new PostSpout(file));
        builder.setBolt("window", windowBolt, 2).fieldsGrouping("posts", ["tag"]);
        builder.setBolt("late", new LateBolt(), 2).shuffleGrouping("window", "late");
        builder.setBolt("board", new BoardBolt(), 2).fieldsGrouping("window", ["tag"]).fieldsGrouping("late", ["tag"]);
    to: |-
      ;
        const builder = new TopologyBuilder();
        builder.setSpout("posts", new PostSpout(file));
        builder.setBolt("window", windowBolt, 2).fieldsGrouping("posts", ["tag"]);
        builder.setBolt("board", new BoardBolt(), 2).fieldsGrouping("window", ["tag"]);
    fails: late-replay
  - name: keeps the state in memory
    edit: topology.ts
    from: "topology: builder"
    to: 'conf: { "topology.state.provider": "memory" }, topology: builder'
    fails: state-in-memory
exactly-once:
  - name: keeps an id twice
    edit: board-bolt.ts
    from: "[...new Set(ids)]"
    to: "ids"
    fails: replay-counted
  - name: forgets the ids of a window after an hour
    edit: board-bolt.ts
    from: "this.board.put(key, [...new Set(ids)]);"
    to: |-
      const isOld = [...this.board].some(([other]) => Number.parseInt(other, 10) > tuple.getNumber(0) + 3_600_000);
          this.board.put(key, isOld ? ids : [...new Set(ids)]);
    fails: { reason: replay-counted, values: [tickets, 8, 4] }
    hidden: true
