package stormlab.services;

import java.net.InetSocketAddress;

/** The decision about one connection. needs/connections.ts defines the outcomes. */
final class Route {
    final String outcome;
    /** The address to connect to, or null if the connection must fail. */
    final InetSocketAddress destination;
    /** The address of the storm-lab service or cluster.yaml entry that the outcome refers to, or null. */
    final InetSocketAddress service;

    Route(String outcome, InetSocketAddress destination, InetSocketAddress service) {
        this.outcome = outcome;
        this.destination = destination;
        this.service = service;
    }

    static Route redirect(InetSocketAddress service) {
        return new Route("mapped", service, service);
    }

    static Route refuse(String outcome) {
        return new Route(outcome, null, null);
    }
}
