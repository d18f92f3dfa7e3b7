import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.spout.ITridentSpout;
import org.apache.storm.trident.testing.FixedBatchSpout;
import org.apache.storm.trident.topology.TransactionAttempt;
import org.apache.storm.tuple.Fields;

/** The spouts of descriptions. They tell their run which batch has succeeded. */
final class TridentSpouts {
    static final class Fixed extends FixedBatchSpout {
        private final String run;
        private final int operation;

        Fixed(String run, int operation, JsonNode spout) {
            super(TridentInterpreter.getFields(spout, "fields"), spout.get("batches").get(0).size(), readRows(spout));
            this.run = run;
            this.operation = operation;
        }

        @Override
        public void ack(long txid) {
            super.ack(txid);
            Interpreter.<TridentInterpreter>find(run).recordSuccess(operation, txid);
        }

        @SuppressWarnings("unchecked")
        private static List<Object>[] readRows(JsonNode spout) {
            List<List<Object>> rows = new ArrayList<>();
            for (JsonNode batch : spout.get("batches")) for (JsonNode row : batch) rows.add(Json.decodeList(row));
            return rows.toArray(new List[0]);
        }
    }

    record Scripted(String run, int operation, JsonNode spout) implements ITridentSpout<Object> {
        @Override
        public BatchCoordinator<Object> getCoordinator(String id, Map<String, Object> conf, TopologyContext context) {
            return new Coordinator(Interpreter.find(run));
        }

        @Override
        public Emitter<Object> getEmitter(String id, Map<String, Object> conf, TopologyContext context) {
            int tasks = context.getComponentTasks(context.getThisComponentId()).size();
            return new RowEmitter(Interpreter.find(run), this, context.getThisTaskIndex(), tasks);
        }

        @Override
        public Map<String, Object> getComponentConfiguration() {
            Config conf = new Config();
            if (spout.path("isSingle").booleanValue()) conf.setMaxTaskParallelism(1);
            return conf;
        }

        @Override
        public Fields getOutputFields() {
            return TridentInterpreter.getFields(spout, "fields");
        }
    }

    record Coordinator(TridentInterpreter run) implements ITridentSpout.BatchCoordinator<Object> {
        @Override
        public Object initializeTransaction(long txid, Object previous, Object current) {
            return null;
        }

        @Override
        public boolean isReady(long txid) {
            return run.hasBatch(txid);
        }

        @Override
        public void success(long txid) {}

        @Override
        public void close() {}
    }

    record RowEmitter(TridentInterpreter run, Scripted source, int partition, int tasks) implements ITridentSpout.Emitter<Object> {
        @Override
        public void emitBatch(TransactionAttempt attempt, Object metadata, TridentCollector collector) {
            String property = attempt.getAttemptId() > 0 && source.spout().has("replays") ? "replays" : "batches";
            JsonNode batch = source.spout().get(property).path(attempt.getTransactionId().intValue() - 1);
            List<List<Object>> own = new ArrayList<>();
            for (int i = partition; i < batch.size(); i += tasks) own.add(Json.decodeList(batch.get(i)));
            run.recordOutput(source.operation(), attempt.getTransactionId(), partition, own);
            own.forEach(collector::emit);
        }

        @Override
        public void success(TransactionAttempt attempt) {
            run.recordSuccess(source.operation(), attempt.getTransactionId());
        }

        @Override
        public void close() {}
    }
}
