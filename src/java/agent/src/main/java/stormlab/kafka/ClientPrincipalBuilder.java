package stormlab.kafka;

import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/**
 * Kafka creates a builder for each accepted connection, before it reads from it. Source: PlaintextAuthenticator in
 * Kafka 3.9's PlaintextChannelBuilder.java.
 */
public final class ClientPrincipalBuilder extends DefaultKafkaPrincipalBuilder {
    private final ClientPrincipal principal = new ClientPrincipal();

    public ClientPrincipalBuilder() {
        super(null, null);
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        return principal;
    }
}
