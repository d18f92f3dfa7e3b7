# Wrong edits of the solution in Java. `lab verify` checks that each fails for this reason. Students do not get this file.
at-least-once:
  - name: keeps the halves only in memory
    edit: src/main/java/org/example/PairBolt.java
    from: 'store.save();'
    to: ''
    fails: state-in-memory
