/**
 * Lists the plugin classes in the jars of Apache Storm 2.8.3, without `org.apache.storm.`.
 * An interop test loads each of them.
 */

const names = `
  assignments.InMemoryAssignmentBackend blobstore.LocalFsBlobStore blobstore.LocalModeClientBlobStore blobstore.NimbusBlobStore
  cluster.PaceMakerStateStorageFactory cluster.ZKStateStorageFactory container.DefaultResourceIsolationManager
  container.cgroup.CgroupManager container.docker.DockerManager container.oci.RuncLibContainerManager
  daemon.metrics.reporters.ConsolePreparableReporter daemon.metrics.reporters.CsvPreparableReporter
  daemon.metrics.reporters.JmxPreparableReporter messaging.local.Context messaging.netty.Context metric.LoggingClusterMetricsConsumer
  networktopography.DefaultRackDNSToSwitchMapping nimbus.DefaultTopologyValidator nimbus.StrictTopologyValidator
  nimbus.TimeOutWorkerHeartbeatsRecoveryStrategy scheduler.DefaultScheduler scheduler.EvenScheduler scheduler.IsolationScheduler
  scheduler.blacklist.BlacklistScheduler scheduler.blacklist.reporters.LogReporter
  scheduler.blacklist.strategies.DefaultBlacklistStrategy scheduler.blacklist.strategies.RasBlacklistStrategy
  scheduler.multitenant.MultitenantScheduler scheduler.resource.ResourceAwareScheduler
  scheduler.resource.strategies.priority.DefaultSchedulingPriorityStrategy
  scheduler.resource.strategies.priority.FIFOSchedulingPriorityStrategy
  scheduler.resource.strategies.priority.GenericResourceAwareSchedulingPriorityStrategy
  scheduler.resource.strategies.scheduling.ConstraintSolverStrategy
  scheduler.resource.strategies.scheduling.DefaultResourceAwareStrategy
  scheduler.resource.strategies.scheduling.DefaultResourceAwareStrategyOld
  scheduler.resource.strategies.scheduling.GenericResourceAwareStrategy
  scheduler.resource.strategies.scheduling.GenericResourceAwareStrategyOld
  scheduler.resource.strategies.scheduling.RoundRobinResourceAwareStrategy security.auth.DefaultHttpCredentialsPlugin
  security.auth.DefaultPrincipalToLocal security.auth.FixedGroupsMapping security.auth.KerberosPrincipalToLocal
  security.auth.ShellBasedGroupsMapping security.auth.SimpleTransportPlugin security.auth.X509CertOrKerberosPrincipalToLocal
  security.auth.X509CertPrincipalToLocal security.auth.authorizer.DRPCSimpleACLAuthorizer security.auth.authorizer.DenyAuthorizer
  security.auth.authorizer.ImpersonationAuthorizer security.auth.authorizer.NoopAuthorizer
  security.auth.authorizer.SimpleACLAuthorizer security.auth.authorizer.SimpleWhitelistAuthorizer
  security.auth.authorizer.SupervisorSimpleACLAuthorizer security.auth.digest.DigestSaslTransportPlugin security.auth.kerberos.AutoTGT
  security.auth.kerberos.KerberosSaslTransportPlugin security.auth.plain.PlainSaslTransportPlugin security.auth.tls.TlsTransportPlugin
  serialization.GzipBridgeThriftSerializationDelegate serialization.GzipSerializationDelegate
  serialization.GzipThriftSerializationDelegate serialization.ThriftSerializationDelegate testing.AlternateRackDNSToSwitchMapping
  testing.SingleUserSimpleTransport`;

export const stormPlugins: ReadonlySet<string> = new Set(
  names
    .trim()
    .split(/\s+/)
    .map((name) => `org.apache.storm.${name}`),
);
