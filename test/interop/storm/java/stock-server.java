import java.util.ArrayList;
import java.util.Map;
import org.apache.storm.messaging.netty.BackPressureStatus;
import org.apache.storm.messaging.netty.Context;
import org.apache.storm.utils.Utils;

/** Opens Storm's own Netty server on the ports in the arguments. It greets each connection, as that of a worker does. */
class StockServer {
    public static void main(String[] args) {
        Map<String, Object> conf = Utils.readDefaultConfig();
        Context context = new Context();
        context.prepare(conf);
        BackPressureStatus greeting = new BackPressureStatus("worker", new ArrayList<>(), new ArrayList<>());
        for (String port : args) context.bind("words", Integer.parseInt(port), batch -> {}, () -> greeting);
        System.out.println("listening");
    }
}
