# Wrong edits of the solution. `lab verify` checks that each fails with these words. Students do not get this file.
result:
  - name: adds a refund
    edit: parse-bolt.ts
    from: "-Number(cents)"
    to: "Number(cents)"
    fails: is right
at-least-once:
  - name: replays nothing
    edit: payment-spout.ts
    from: "this.waiting.push(index);"
    to: ""
    fails: does not replay a tuple
  - name: keeps the state in memory
    edit: topology.ts
    from: '"sqlite"'
    to: '"memory"'
    fails: only in memory
exactly-once:
  - name: remembers no ids
    edit: ledger-bolt.ts
    from: "this.state.put(payment, 1);"
    to: ""
    fails: treats a replayed tuple as a new one
