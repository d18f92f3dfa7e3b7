package stormlab.kafka;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import stormlab.accounts.Accounts;

/** Allows every operation to the account that runs the broker and to root, and none to other accounts. */
public final class OwnerAuthorizer implements Authorizer {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerAuthorizer.class);

    /** Both ends of a connection, and a serial number. Source: ConnectionId in Kafka 3.9's SocketServer.scala. */
    private static final Pattern CONNECTION_ID = Pattern.compile("([\\d.]+):(\\d+)-([\\d.]+):(\\d+)-\\d+");

    /** Kafka does not report closed connections, so the least recently used results are dropped instead. */
    private static final int CONNECTIONS_MAX = 1000;

    private final Map<String, AuthorizationResult> results =
            Collections.synchronizedMap(new LinkedHashMap<String, AuthorizationResult>(16, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, AuthorizationResult> eldest) {
                    return size() > CONNECTIONS_MAX;
                }
            });

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
        return Collections.nCopies(actions.size(), decide(request));
    }

    @Override
    public AuthorizationResult authorizeByResourceType(
            AuthorizableRequestContext request, AclOperation operation, ResourceType type) {
        return decide(request);
    }

    private AuthorizationResult decide(AuthorizableRequestContext request) {
        String id = ((RequestContext) request).connectionId;
        AuthorizationResult result = results.get(id);
        if (result == null) {
            result = isOwnConnection(id) ? AuthorizationResult.ALLOWED : AuthorizationResult.DENIED;
            results.put(id, result);
        }
        return result;
    }

    private static boolean isOwnConnection(String id) {
        Matcher ends = CONNECTION_ID.matcher(id);
        if (!ends.matches()) {
            LOG.warn("Refused the connection {}, whose addresses cannot be read", id);
            return false;
        }
        InetSocketAddress server = new InetSocketAddress(ends.group(1), Integer.parseInt(ends.group(2)));
        InetSocketAddress client = new InetSocketAddress(ends.group(3), Integer.parseInt(ends.group(4)));
        if (Accounts.isOwnerOrRoot(client, server)) {
            return true;
        }
        LOG.warn(Accounts.describeRefusal(server.getPort()));
        return false;
    }

    @Override
    public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo server) {
        return server.endpoints().stream()
                .collect(Collectors.toMap(endpoint -> endpoint, endpoint -> CompletableFuture.completedFuture(null)));
    }

    @Override
    public List<? extends CompletionStage<AclCreateResult>> createAcls(
            AuthorizableRequestContext request, List<AclBinding> bindings) {
        return Collections.nCopies(bindings.size(), CompletableFuture.completedFuture(new AclCreateResult(noAcls())));
    }

    @Override
    public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext request, List<AclBindingFilter> filters) {
        return Collections.nCopies(filters.size(), CompletableFuture.completedFuture(new AclDeleteResult(noAcls())));
    }

    private static SecurityDisabledException noAcls() {
        return new SecurityDisabledException("This broker has no ACLs. It is private to the account that runs it.");
    }

    @Override
    public Iterable<AclBinding> acls(AclBindingFilter filter) {
        return Collections.emptyList();
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
}
