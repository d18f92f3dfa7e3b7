package stormlab.services;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/** Tries an address before a client does, since many clients and programs hide their errors. */
final class Probe {
    /** Windows needs two seconds to report a refusal. */
    private static final int CONNECT_MS = 3000;

    private Probe() {}

    static boolean hasAddress(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    /** Tries to connect, and returns one of the outcomes defined in needs/connections.ts. */
    static String connect(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MS);
            return "direct";
        } catch (UnknownHostException unknown) {
            return "unknownHost";
        } catch (IOException failed) {
            return failed instanceof ConnectException ? "refused" : "unreachable";
        }
    }
}
