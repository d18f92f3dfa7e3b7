package stormlab.services;

import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/** The servers that storm-lab can run. */
enum Server {
    ZOOKEEPER(2181, "(.*\\.)?org\\.apache\\.zookeeper\\."),
    KAFKA(9092, "kafka\\.(network|client)\\.|org\\.apache\\.kafka\\."),
    REDIS(6379, "redis\\.clients\\.|io\\.lettuce\\.|org\\.redisson\\."),
    MYSQL(3306, "com\\.mysql\\.|org\\.mariadb\\.");

    final int usualPort;
    private final Pattern client;

    Server(int usualPort, String client) {
        this.usualPort = usualPort;
        this.client = Pattern.compile(client);
    }

    /** Identifies the server by the calling client, or else by its default port. Returns null if neither matches. */
    static Server find(Caller caller, int port) {
        Server found = null;
        for (Server each : values()) {
            if (each.client.matcher(caller.className).lookingAt()) {
                return each;
            }
            found = each.usualPort == port ? each : found;
        }
        return found;
    }

    static boolean isAnyProvided() {
        return KAFKA.isProvided() || REDIS.isProvided() || MYSQL.isProvided();
    }

    boolean isProvided() {
        return getProperty() != null;
    }

    /** Returns true for a check's private server, to which even connections to allowed hosts are redirected. */
    boolean isPrivate() {
        return getPrivatePort() != null;
    }

    /** Returns true if storm-lab runs this server for the account at another port than the usual one. */
    boolean isMoved() {
        return getOwnProperty() != null && !getOwnProperty().endsWith(":" + usualPort);
    }

    /** Returns the address of storm-lab's server. Call it only if the server is provided or moved. */
    InetSocketAddress getAddress() {
        if (isPrivate()) {
            return new InetSocketAddress("127.0.0.1", getPrivatePort());
        }
        return parseAddress(getOwnProperty() == null ? getProperty() : getOwnProperty());
    }

    /** Returns the hosts of the user's own servers, each with a comma before it. */
    static String listExternalHosts() {
        StringBuilder hosts = new StringBuilder();
        for (Server each : values()) {
            String address = each.getExternalProperty();
            if (address != null) {
                hosts.append(',').append(address, 0, address.lastIndexOf(':'));
            }
        }
        return hosts.toString();
    }

    /** Returns the address of the user's own server in cluster.yaml, or null. */
    InetSocketAddress getExternalAddress() {
        return getExternalProperty() == null ? null : parseAddress(getExternalProperty());
    }

    /** True for the default port on loopback, which in a cluster stands for the service of its cluster.yaml. */
    boolean isUsualAddress(InetSocketAddress address) {
        return address.getPort() == usualPort && address.getHostString().matches("localhost|127\\.0\\.0\\.1");
    }

    /** True for the ZooKeeper on which the topology's own cluster runs. It may be Apache's, which has no mark. */
    boolean isClusterZooKeeper() {
        return this == ZOOKEEPER && Boolean.getBoolean("storm-lab.cluster.zookeeper");
    }

    private Integer getPrivatePort() {
        return Integer.getInteger("storm-lab.private." + this);
    }

    private String getOwnProperty() {
        return System.getProperty("storm-lab.own." + this);
    }

    private String getExternalProperty() {
        return System.getProperty("storm-lab.external." + this);
    }

    private static InetSocketAddress parseAddress(String address) {
        int colon = address.lastIndexOf(':');
        return new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    private String getProperty() {
        return System.getProperty("storm-lab.service." + this);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
