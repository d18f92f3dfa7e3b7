package stormlab.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.storm.drpc.DRPCSpout;
import org.apache.storm.trident.operation.Filter;
import org.apache.storm.trident.planner.ProcessorNode;
import org.apache.storm.trident.spout.RichSpoutBatchTriggerer;
import org.apache.storm.trident.spout.TridentSpoutExecutor;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/** Describes which parts of the user's code a component of Trident runs. */
final class TridentOutline {
    /** The maximum depth of Storm's wrappers around an operation. */
    private static final int DEPTH_MAX = 6;

    private TridentOutline() {}

    /** Returns the TridentOutline of messages.ts. Null means that the component has no stream and no operation. */
    static Object describe(Object component) {
        TridentSpoutExecutor spout = Trident.findSpoutExecutor(component);
        List<Object> operations = new ArrayList<>();
        if (spout != null) {
            boolean isFixed = Trident.findFixedSpout(component) != null;
            return Json.object(
                    "stream", Reflection.get(spout, "txStateId"), "isFixed", isFixed, "operations", operations);
        }
        if (component instanceof RichSpoutBatchTriggerer) {
            return Json.object(
                    "stream",
                    Reflection.<DRPCSpout>get(component, "delegate").get_function(),
                    "operations",
                    operations);
        }
        for (ProcessorNode node : Trident.listNodes(component)) {
            Object own = findOwn(node.processor, 0);
            String className = own == null ? null : own.getClass().getName();
            List<String> fields = Trident.isAnswering(node) ? Arrays.asList("answer") : node.allOutputFields.toList();
            operations.add(Json.object(
                    "className",
                    className,
                    "isFilter",
                    own instanceof Filter,
                    "fields",
                    fields,
                    "state",
                    node.stateInfo == null ? null : node.stateInfo.id));
        }
        return operations.isEmpty() ? null : Json.object("operations", operations);
    }

    /** Returns the first object inside Storm's wrappers whose class is not Storm's or Java's. */
    private static Object findOwn(Object object, int depth) {
        if (object instanceof Object[] && ((Object[]) object).length > 0) {
            return findOwn(((Object[]) object)[0], depth);
        }
        if (object == null || depth > DEPTH_MAX || !Reflection.isFromJar(object.getClass())) {
            return null;
        }
        if (!object.getClass().getName().matches("(org\\.apache\\.storm|stormlab)\\.(?!starter).*")) {
            return object;
        }
        for (Field field : Reflection.listFields(object)) {
            Object own =
                    Modifier.isStatic(field.getModifiers()) ? null : findOwn(Reflection.read(field, object), depth + 1);
            if (own != null) {
                return own;
            }
        }
        return null;
    }
}
