package stormlab.check;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.apache.storm.drpc.DRPCSpout;
import org.apache.storm.drpc.ReturnResults;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicBoltExecutor;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

/** Takes the place of a DRPC server and its clients, as node/drpc-calls.ts does. */
final class DrpcCalls {
    /** True: the calls wait for the last batch of Trident. */
    static volatile boolean isWaiting;

    private DrpcCalls() {}

    /** Returns any other component as it is. */
    static Object replace(Object component) {
        if (component instanceof DRPCSpout) return new CallSpout(((DRPCSpout) component).get_function());
        return component instanceof ReturnResults ? new BasicBoltExecutor(new AnswerBolt()) : component;
    }

    /** A call that fails gets an error, and its client calls again. That is a new request with the same message id. */
    private static final class CallSpout extends BaseRichSpout {
        private final String function;
        private final Deque<Integer> waiting = new ArrayDeque<>();
        private SpoutOutputCollector collector;
        private int requests;

        CallSpout(String function) {
            this.function = function;
        }

        @Override
        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            int tasks = context.getComponentTasks(context.getThisComponentId()).size();
            for (int index = 0; index < listCalls().size(); index++)
                if (index % tasks == context.getThisTaskIndex() && function.equals(getCall(index).get("functionName"))) waiting.add(index);
        }

        @Override
        public void nextTuple() {
            Integer index = isWaiting ? null : waiting.poll();
            if (index == null) return;
            // Each death takes a fault from the list, so no request has the id of one before it.
            long struck = ((List<?>) CheckWorker.scenario.get("faults")).stream().filter(fault -> fault == null).count();
            String returnInfo = Json.format(Json.object("id", index + "-" + struck + "-" + requests++, "host", "check", "port", 0));
            collector.emit(new Values(getCall(index).get("args"), returnInfo), index);
        }

        @Override
        public void fail(Object messageId) {
            waiting.add((Integer) messageId);
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}

        private static List<?> listCalls() {
            return (List<?>) CheckWorker.scenario.get("calls");
        }

        private static Map<?, ?> getCall(int index) {
            return (Map<?, ?>) listCalls().get(index);
        }
    }

    /** The answers are in the events of this bolt. */
    private static final class AnswerBolt extends BaseBasicBolt {
        @Override
        public void execute(Tuple tuple, BasicOutputCollector collector) {}

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }
}
