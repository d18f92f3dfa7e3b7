# Wrong edits of the solution in Java. `lab verify` checks that each fails for this reason. Students do not get this file.
at-least-once:
  - name: saves nothing
    edit: src/main/java/org/example/LedgerBolt.java
    from: 'store.save();'
    to: ''
    fails: state-in-memory
exactly-once:
  - name: remembers no ids
    edit: src/main/java/org/example/LedgerBolt.java
    from: 'payments.put(id, true);'
    to: ''
    fails: replay-counted
