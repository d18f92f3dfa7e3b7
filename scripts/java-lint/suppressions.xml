<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN" "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- A lab's starter has the imports and variables that the student's part will need. -->
  <suppress files="labs/.*/starter/" checks="UnusedImports|UnusedLocalVariable"/>
  <!-- The test expects storm-lab to find this mistake. -->
  <suppress files="test/interop/storm/java/silent.java" checks="StringLiteralEquality"/>

  <!-- These files are older than the check. Don't add to the list. -->
  <suppress files="bench/peer/flink/pipeline-job.java" checks="LineLength"/>
  <suppress files="bench/peer/flink/window-job.java" checks="LineLength"/>
  <suppress files="bench/peer/flink/window-sources.java" checks="LineLength"/>
  <suppress files="labs/exactly-once/java/starter/src/main/java/org/example/CheckpointMap.java" checks="LineLength"/>
  <suppress files="labs/lock/java/starter/src/main/java/org/example/Seller.java" checks="LineLength"/>
  <suppress files="src/java/agent/src/main/java/stormlab/bridge/RemovedMethods.java" checks="MethodName"/>
  <suppress files="src/java/agent/src/main/java/stormlab/check/Windows.java" checks="UnusedLocalVariable"/>
  <suppress files="test/corpus/java/trident-cycle-in-memory.java" checks="UnusedImports"/>
  <suppress files="test/corpus/java/trident-opaque-file.java" checks="UnusedImports"/>
  <suppress files="test/corpus/java/trident-plain-file.java" checks="UnusedImports"/>
  <suppress files="test/corpus/java/trident-position-in-field.java" checks="UnusedImports"/>
  <suppress files="test/corpus/java/trident-shared-file.java" checks="UnusedImports"/>
  <suppress files="test/corpus/java/tutorial-word-count.java" checks="LineLength"/>
  <suppress files="test/corpus/kafka/storm-2/src/main/java/Words.java" checks="LineLength"/>
  <suppress files="test/corpus/window-totals/src/main/java/Orders.java" checks="LineLength"/>
  <suppress files="test/corpus/window-totals/src/main/java/WindowTotals.java" checks="LineLength"/>
  <suppress files="test/differential/trident/TridentInterpreter.java" checks="LineLength"/>
  <suppress files="test/interop/check/scenarios.java" checks="LineLength"/>
  <suppress files="test/interop/client/old-storm/behaviour.java" checks="LineLength"/>
  <suppress files="test/interop/client/old-storm/values.java" checks="LineLength"/>
  <suppress files="test/interop/drpc/stock-topology.java" checks="LineLength"/>
  <suppress files="test/interop/engines/stranger.java" checks="LineLength"/>
  <suppress files="test/interop/nimbus/read-state.java" checks="LineLength"/>
  <suppress files="test/interop/schedule/storm-schedules.java" checks="LineLength"/>
  <suppress files="test/interop/thrift/golden-bytes.java" checks="LineLength"/>
  <suppress files="test/unit/storm/topology/java-hashes.java" checks="LineLength"/>
</suppressions>
