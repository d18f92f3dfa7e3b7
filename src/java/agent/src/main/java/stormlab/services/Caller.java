package stormlab.services;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The code that opens a connection, or looks a host up. */
final class Caller {
    private static final Pattern SKIPPED =
            Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\.|stormlab\\.services\\.ConnectionHooks");
    private static final Pattern TRANSPORT =
            Pattern.compile("stormlab\\.|org\\.apache\\.storm\\.(messaging|shade\\.io\\.netty)\\.");
    private static final Pattern THRIFT = Pattern.compile("org\\.apache\\.storm\\.(thrift|security)\\.");
    private static final Pattern STORM =
            Pattern.compile("org\\.apache\\.storm\\.(thrift|security|shade|utils|daemon|nimbus|zookeeper)\\.");

    /** The innermost class on the stack that is not part of the JDK. */
    final String className;

    /** Whether the process connects to itself, as for a selector's pipe on Windows, or when Tomcat stops. */
    final boolean isToItself;

    Caller(StackTraceElement[] stack) {
        String found = "java";
        for (int i = stack.length - 1; i >= 0; i--) {
            if (!SKIPPED.matcher(stack[i].getClassName()).lookingAt()) {
                found = stack[i].getClassName();
            }
        }
        className = found;
        isToItself = found.equals("org.apache.tomcat.util.net.AbstractEndpoint")
                || Arrays.stream(stack).anyMatch(frame -> frame.getClassName().startsWith("sun.nio.ch.PipeImpl"));
    }

    /** True for connections to workers and to storm-lab, and for those of a worker to its cluster's daemons. */
    boolean isClusterTraffic(boolean isWorker) {
        return TRANSPORT.matcher(className).lookingAt()
                || (isWorker && THRIFT.matcher(className).lookingAt());
    }

    /** True for Storm itself, without its connectors. */
    boolean isStorm() {
        return STORM.matcher(className).lookingAt();
    }
}
