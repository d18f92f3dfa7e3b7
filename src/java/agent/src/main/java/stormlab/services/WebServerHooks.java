package stormlab.services;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Moves a program's web server to another port if its port is in use, because Spring Boot would otherwise fail. */
final class WebServerHooks {
    private static final Pattern WEB_SERVER = Pattern.compile("org\\.(apache\\.tomcat|eclipse\\.jetty|xnio)\\.");

    private WebServerHooks() {}

    /** Returns the address at which to listen. */
    static SocketAddress chooseAddress(InetSocketAddress wanted, Caller caller) throws IOException {
        if (!WEB_SERVER.matcher(caller.className).lookingAt() || isFree(wanted)) {
            return wanted;
        }
        try (ServerSocket free = new ServerSocket(0, 1, wanted.getAddress())) {
            // needs/web-port.ts reads the line.
            String line =
                    "port " + wanted.getPort() + " is in use; the web server is listening on " + free.getLocalPort();
            if (ConnectionHooks.IS_WORKER) {
                LoggerFactory.getLogger(WebServerHooks.class).warn(line);
            } else {
                System.err.println("storm-lab: " + line);
            }
            return new InetSocketAddress(wanted.getAddress(), free.getLocalPort());
        }
    }

    private static boolean isFree(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
