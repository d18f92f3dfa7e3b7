# Wrong edits of the solution. `lab verify` checks that each fails for this reason. Students do not get this file.
result:
  - name: adds a refund
    edit: parse-bolt.ts
    from: "-Number(cents)"
    to: "Number(cents)"
    fails: { reason: wrong-result, values: [bakery, 3350, 2450] }
  - name: accepts an extra field
    edit: parse-bolt.ts
    from: ")$/"
    to: ")(,|$)/"
    fails: { reason: wrong-result, values: [kiosk, 1149] }
    hidden: true
at-least-once:
  - name: never replays
    edit: payment-spout.ts
    from: "this.waiting.push(index);"
    to: ""
    fails: no-replay
  - name: keeps the state in memory
    edit: topology.ts
    from: "topology: builder"
    to: 'conf: { "topology.state.provider": "memory" }, topology: builder'
    fails: state-in-memory
exactly-once:
  - name: does not remember the IDs
    edit: ledger-bolt.ts
    from: "this.state.put(payment, 1);"
    to: ""
    fails: replay-counted
  - name: remembers only the last hundred ids
    edit: ledger-bolt.ts
    from: "this.state.put(payment, 1);"
    to: |
      const count = this.state.get("count", 0) + 1;
      this.state.put("count", count);
      this.state.put(payment, count);
      for (const [key, at] of [...this.state]) if (key.startsWith("payment ") && at <= count - 100) this.state.delete(key);
    fails: replay-counted
    hidden: true
