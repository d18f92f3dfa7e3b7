# Wrong edits of the solution in Java. `lab verify` checks that each fails for this reason. Students do not get this file.
exactly-once:
  - name: keeps an id twice
    edit: src/main/java/org/example/BoardBolt.java
    from: 'ids.add((String) id);'
    to: 'ids.add(id + " " + ids.size());'
    fails: replay-counted
