package org.example;

import org.apache.storm.Config;
import org.apache.storm.LocalDRPC;
import org.apache.storm.StormSubmitter;
import org.apache.storm.drpc.LinearDRPCTopologyBuilder;

/**
 * A topology answers a function call. Without arguments the program calls the function itself.
 * With a name it submits the topology.
 *
 * 由一个 topology 来回答函数调用。不带参数时程序自己调用这个函数；带上名字就提交 topology。
 */
public class Exclamation {

    public static void main(String[] args) throws Exception {
        LinearDRPCTopologyBuilder builder = new LinearDRPCTopologyBuilder("exclamation");
        builder.addBolt(new ExclaimBolt(), 3);
        if (args.length > 0) {
            StormSubmitter.submitTopology(args[0], new Config(), builder.createRemoteTopology());
            return;
        }
        // `storm-lab local` has started a LocalCluster, and StormSubmitter submits to it.
        // `storm-lab local` 已经启动了 LocalCluster，StormSubmitter 会提交给它。
        LocalDRPC drpc = new LocalDRPC();
        StormSubmitter.submitTopology("drpc-demo", new Config(), builder.createLocalTopology(drpc));
        System.out.println("Results for 'hello': " + drpc.execute("exclamation", "hello"));
    }
}
