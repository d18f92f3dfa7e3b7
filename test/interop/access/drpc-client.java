// Apache Storm's own DRPC client. Argument: the server's host.

import org.apache.storm.utils.DRPCClient;
import org.apache.storm.utils.Utils;

class StockDrpcCall {
    public static void main(String[] args) throws Exception {
        try (DRPCClient client = new DRPCClient(Utils.readDefaultConfig(), args[0], 3772)) {
            System.out.println("answer: " + client.execute("exclamation", "hello"));
        }
        System.exit(0);
    }
}
