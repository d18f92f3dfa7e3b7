/**
 * Lists the type that Apache Storm 2.8.3 demands for each key. Source: the annotations of Config and DaemonConfig.
 * An interop test compares the list with them.
 */
import type { ValueRuleName } from "./storm-value-rules.ts";

const keysByRules: readonly (readonly [rules: readonly ValueRuleName[], keys: string])[] = [
  [
    ["string"],
    `blobstore.dir blobstore.hdfs.keytab blobstore.hdfs.principal client.blobstore.class dev.zookeeper.path drpc.authorizer
    drpc.authorizer.acl.filename drpc.http.filter drpc.https.keystore.path drpc.https.keystore.type drpc.https.truststore.path
    drpc.https.truststore.type drpc.invocations.thrift.transport drpc.thrift.transport java.library.path logviewer.appender.name
    logviewer.filter logviewer.https.keystore.path logviewer.https.keystore.type logviewer.https.truststore.path
    logviewer.https.truststore.type nimbus.authorizer nimbus.blobstore.class nimbus.daemon.user nimbus.impersonation.authorizer
    nimbus.thrift.tls.client.cert.path nimbus.thrift.tls.client.key.path nimbus.thrift.tls.client.keystore.password
    nimbus.thrift.tls.client.keystore.path nimbus.thrift.tls.client.truststore.password nimbus.thrift.tls.client.truststore.path
    nimbus.thrift.tls.server.keystore.password nimbus.thrift.tls.server.keystore.path nimbus.thrift.tls.server.truststore.password
    nimbus.thrift.tls.server.truststore.path nimbus.thrift.tls.transport nimbus.thrift.transport nimbus.topology.validator
    nimbus.worker.heartbeats.recovery.strategy.class scheduler.config.loader.artifactory.base.directory scheduler.config.loader.uri
    storm.cgroup.hierarchy.dir storm.cgroup.hierarchy.name storm.cluster.mode storm.cluster.state.store
    storm.daemon.metrics.reporter.csv.log.dir storm.daemon.metrics.reporter.plugin.domain
    storm.daemon.metrics.reporter.plugin.duration.unit storm.daemon.metrics.reporter.plugin.locale
    storm.daemon.metrics.reporter.plugin.rate.unit storm.doAsUser storm.group.mapping.service storm.hdfs.login.keytab
    storm.hdfs.login.principal storm.health.check.dir storm.id storm.local.dir storm.local.hostname storm.log4j2.conf.dir
    storm.messaging.netty.tls.client.keystore.password storm.messaging.netty.tls.client.keystore.path
    storm.messaging.netty.tls.client.truststore.password storm.messaging.netty.tls.client.truststore.path
    storm.messaging.netty.tls.keystore.password storm.messaging.netty.tls.keystore.path storm.messaging.netty.tls.ssl.protocols
    storm.messaging.netty.tls.truststore.password storm.messaging.netty.tls.truststore.path storm.messaging.transport
    storm.meta.serialization.delegate storm.metricstore.rocksdb.location storm.oci.resources.local.dir storm.principal.tolocal
    storm.scheduler storm.thrift.transport storm.topology.submission.notifier.plugin.class storm.workers.artifacts.dir
    storm.zookeeper.auth.payload storm.zookeeper.auth.scheme storm.zookeeper.drpcACL storm.zookeeper.root
    storm.zookeeper.ssl.keystore.password storm.zookeeper.ssl.keystore.path storm.zookeeper.ssl.truststore.password
    storm.zookeeper.ssl.truststore.path storm.zookeeper.superACL storm.zookeeper.topology.auth.scheme supervisor.blobstore.class
    supervisor.thrift.tls.client.cert.path supervisor.thrift.tls.client.key.path supervisor.thrift.tls.client.keystore.password
    supervisor.thrift.tls.client.keystore.path supervisor.thrift.tls.client.truststore.password
    supervisor.thrift.tls.client.truststore.path supervisor.thrift.tls.server.keystore.password
    supervisor.thrift.tls.server.keystore.path supervisor.thrift.tls.server.truststore.password
    supervisor.thrift.tls.server.truststore.path supervisor.thrift.transport supervisor.worker.default.version
    supervisor.worker.launcher topology.backpressure.wait.strategy topology.bolt.wait.strategy topology.bolts.late.tuple.stream
    topology.bolts.message.id.field.name topology.kryo.factory topology.logging.config topology.multilang.log.handler
    topology.multilang.serializer topology.name topology.spout.wait.strategy topology.state.provider topology.state.provider.config
    topology.submitter.principal topology.submitter.user topology.transactional.id topology.tuple.serializer topology.version
    transactional.zookeeper.root ui.central.logging.url ui.filter ui.host ui.https.keystore.path ui.https.keystore.type
    ui.https.truststore.path ui.https.truststore.type ui.project.bugtracker.url ui.title worker.profiler.command`,
  ],
  [
    ["integer", "positive"],
    `drpc.invocations.port drpc.invocations.threads drpc.port drpc.queue.size drpc.worker.threads executor.metrics.frequency.secs
    logviewer.cleanup.age.mins logviewer.cleanup.interval.secs logviewer.https.port logviewer.port nimbus.blobstore.expiration.secs
    nimbus.cleanup.inbox.freq.secs nimbus.credential.renewers.freq.secs nimbus.monitor.freq.secs nimbus.queue.size
    nimbus.supervisor.timeout.secs nimbus.task.launch.secs nimbus.task.timeout.secs nimbus.thrift.max_buffer_size nimbus.thrift.port
    nimbus.thrift.threads nimbus.thrift.tls.max_buffer_size nimbus.thrift.tls.threads num.stat.buckets pacemaker.thrift.message.size.max
    resource.aware.scheduler.constraint.max.state.search resource.aware.scheduler.max.topology.scheduling.attempts
    scheduler.config.loader.polltime.secs scheduler.config.loader.timeout.secs scheduling.timeout.seconds.per.topology
    storm.blobstore.dependency.jar.upload.chunk.size.bytes storm.blobstore.inputstream.buffer.size.bytes
    storm.blobstore.replication.factor storm.messaging.netty.buffer.high.watermark storm.messaging.netty.buffer.low.watermark
    storm.messaging.netty.buffer_size storm.messaging.netty.socket.backlog storm.zookeeper.port
    supervisor.blobstore.download.max_retries supervisor.blobstore.download.thread.count supervisor.localizer.cache.target.size.mb
    supervisor.localizer.cleanup.interval.ms supervisor.localizer.update.blob.interval.secs supervisor.monitor.frequency.secs
    supervisor.queue.size supervisor.thrift.port supervisor.thrift.threads supervisor.worker.shutdown.sleep.secs
    task.credentials.poll.secs task.heartbeat.frequency.secs task.refresh.poll.secs topology.bolts.tuple.timestamp.max.lag.ms
    topology.bolts.watermark.event.interval.ms topology.bolts.window.length.count topology.bolts.window.length.duration.ms
    topology.bolts.window.sliding.interval.count topology.bolts.window.sliding.interval.duration.ms
    topology.executor.receive.buffer.size topology.isolate.machines topology.max.error.report.per.interval topology.max.spout.pending
    topology.max.task.parallelism topology.ras.constraint.max.state.search topology.ras.constraint.max.time.secs
    topology.state.checkpoint.interval.ms topology.subprocess.timeout.secs topology.transfer.batch.size topology.transfer.buffer.size
    topology.trident.batch.emit.interval.millis topology.trident.windowing.cache.tuple.limit topology.v2.metrics.tick.interval.seconds
    topology.workers transactional.zookeeper.port ui.header.buffer.bytes ui.https.port ui.port worker.blob.update.poll.interval.secs
    worker.heap.memory.mb worker.heartbeat.frequency.secs worker.log.level.reset.poll.secs`,
  ],
  [
    ["boolean"],
    `blacklist.scheduler.assume.supervisor.bad.based.on.bad.slot blacklist.scheduler.enable.send.assignment.failures
    blobstore.cleanup.enable drpc.authorizer.acl.strict drpc.disable.http.binding drpc.https.enable.ssl.reload
    drpc.https.need.client.auth drpc.https.want.client.auth logviewer.disable.http.binding logviewer.https.enable.ssl.reload
    logviewer.https.need.client.auth logviewer.https.want.client.auth nimbus.thrift.client.use.tls
    nimbus.thrift.tls.client.auth.required nimbus.thrift.tls.server.only scheduler.display.resource
    storm.blobstore.acl.validation.enabled storm.disable.symlinks storm.health.check.fail.on.timeouts storm.local.mode.zmq
    storm.messaging.netty.authentication storm.messaging.netty.tls.enable storm.messaging.netty.tls.require.open.ssl
    storm.metricstore.rocksdb.create_if_missing storm.nimbus.zookeeper.acls.check storm.nimbus.zookeeper.acls.fixup
    storm.resource.isolation.plugin.enable storm.topology.classpath.beginning.enabled storm.zookeeper.ssl.enable
    storm.zookeeper.ssl.hostnameVerification supervisor.enable supervisor.run.worker.as.user supervisor.thrift.client.use.tls
    supervisor.thrift.tls.client.auth.required topology.backpressure.enable topology.debug topology.enable.message.timeouts
    topology.enable.send.iconnection.metrics topology.enable.v2.metrics.tick topology.fall.back.on.java.serialization
    topology.ras.one.component.per.worker topology.ras.one.executor.per.worker topology.serialized.message.size.metrics
    topology.skip.missing.kryo.registrations topology.testing.always.try.serialize topology.worker.nimbus.thrift.client.use.tls
    ui.disable.http.binding ui.disable.spout.lag.monitoring ui.https.enable.ssl.reload ui.https.need.client.auth
    ui.https.want.client.auth worker.profiler.enabled`,
  ],
  [
    ["integer"],
    `drpc.http.port drpc.https.port nimbus.assignments.service.thread.queue.size nimbus.assignments.service.threads
    nimbus.code.sync.freq.secs nimbus.file.copy.expiration.secs nimbus.inbox.jar.expiration.secs
    nimbus.topology.blobstore.deletion.delay.ms storm.daemon.metrics.reporter.interval.secs
    storm.group.mapping.service.cache.duration.secs storm.messaging.netty.client_worker_threads
    storm.messaging.netty.flush.check.interval.ms storm.messaging.netty.transfer.batch.size
    storm.metricstore.rocksdb.deletion_period_hours storm.metricstore.rocksdb.metadata_string_cache_capacity
    storm.metricstore.rocksdb.retention_hours storm.oci.layer.mounts.to.keep storm.thrift.socket.timeout.ms
    storm.thrift.tls.socket.timeout.ms storm.zookeeper.connection.timeout storm.zookeeper.retry.interval
    storm.zookeeper.retry.intervalceiling.millis storm.zookeeper.retry.times storm.zookeeper.session.timeout
    supervisor.heartbeat.frequency.secs supervisor.thrift.socket.timeout.ms supervisor.worker.heartbeats.max.timeout.secs
    topology.builtin.metrics.bucket.size.secs topology.error.throttle.interval.secs topology.tick.tuple.freq.secs
    topology.worker.shared.thread.pool.size ui.pagination`,
  ],
  [
    ["strings"],
    `drpc.servers nimbus.admins nimbus.admins.groups nimbus.autocredential.plugins.classes nimbus.credential.renewers.classes
    nimbus.daemon.users nimbus.groups nimbus.scheduler.strategy.class.whitelist nimbus.seeds nimbus.supervisor.users nimbus.users
    pacemaker.servers storm.cgroup.resources storm.daemon.metrics.reporter.plugins storm.zookeeper.servers topology.auto-credentials
    topology.auto.task.hooks topology.kryo.decorators topology.scheduler.favored.nodes topology.scheduler.unfavored.nodes
    topology.spread.components topology.state.kryo.register transactional.zookeeper.servers`,
  ],
  [
    ["stringOrStrings"],
    `drpc.childopts logs.groups logs.users logviewer.childopts nimbus.childopts pacemaker.childopts storm.messaging.netty.tls.ciphers
    supervisor.childopts topology.classpath topology.classpath.beginning topology.groups topology.readonly.groups
    topology.readonly.users topology.users topology.worker.childopts topology.worker.gc.childopts topology.worker.logwriter.childopts
    ui.childopts worker.childopts worker.gc.childopts worker.profiler.childopts`,
  ],
  [
    ["integer", "notNegative"],
    `nimbus.executors.perTopology nimbus.slots.perTopology nimbus.thrift.tls.port scheduler.config.cache.expiration.secs
    storm.messaging.netty.max_wait_ms storm.messaging.netty.min_wait_ms storm.messaging.netty.server_worker_threads
    topology.acker.executors topology.eventlogger.executors topology.priority topology.ras.acker.executors.per.worker
    topology.sleep.spout.wait.strategy.time.ms topology.tasks`,
  ],
  [
    ["string", "notNull"],
    `drpc.https.key.password drpc.https.keystore.password drpc.https.truststore.password logviewer.https.key.password
    logviewer.https.keystore.password logviewer.https.truststore.password storm.metricprocessor.class storm.metricstore.class
    storm.zookeeper.topology.auth.payload topology.scheduler.strategy ui.https.key.password ui.https.keystore.password
    ui.https.truststore.password`,
  ],
  [
    ["integer", "positive", "notNull"],
    `drpc.request.timeout.secs supervisor.worker.start.timeout.secs supervisor.worker.timeout.secs topology.backpressure.check.millis
    topology.message.timeout.secs topology.producer.batch.size topology.shellbolt.max.pending
    topology.state.synchronization.timeout.secs topology.worker.timeout.secs worker.max.timeout.secs`,
  ],
  [
    ["stringMap"],
    `drpc.http.filter.params logviewer.filter.params supervisor.scheduler.meta supervisor.worker.version.classpath.map
    supervisor.worker.version.logwriter.map supervisor.worker.version.main.map topology.environment topology.worker.metrics
    ui.filter.params worker.metrics`,
  ],
  [
    ["className"],
    `drpc.http.creds.plugin nimbus.local.assignments.backend.class nimbus.topology.action.notifier.plugin.class
    storm.oci.image.tag.to.manifest.plugin storm.oci.manifest.to.resources.plugin storm.oci.resources.localizer
    storm.resource.isolation.plugin supervisor.authorizer topology.scheduler.strategy ui.http.creds.plugin`,
  ],
  [
    ["notNegative"],
    `topology.acker.cpu.pcore.percent topology.acker.resources.offheap.memory.mb topology.acker.resources.onheap.memory.mb
    topology.component.cpu.pcore.percent topology.component.resources.offheap.memory.mb topology.component.resources.onheap.memory.mb
    topology.metrics.consumer.cpu.pcore.percent topology.metrics.consumer.resources.offheap.memory.mb
    topology.metrics.consumer.resources.onheap.memory.mb`,
  ],
  [
    ["positive"],
    `blacklist.scheduler.resume.time.secs blacklist.scheduler.tolerance.count blacklist.scheduler.tolerance.time.secs
    logviewer.max.per.worker.logs.size.mb logviewer.max.sum.worker.logs.size.mb supervisor.cpu.capacity supervisor.memory.capacity.mb
    topology.stats.sample.rate topology.worker.max.heap.size.mb`,
  ],
  [
    ["integer", "notNegative", "notNull"],
    `topology.backpressure.wait.progressive.level1.count topology.backpressure.wait.progressive.level2.count
    topology.batch.flush.interval.millis topology.bolt.wait.progressive.level1.count topology.bolt.wait.progressive.level2.count
    topology.executor.overflow.limit topology.spout.recvq.skips topology.spout.wait.progressive.level1.count
    topology.spout.wait.progressive.level2.count`,
  ],
  [
    ["notNegative", "notNull"],
    `topology.backpressure.wait.park.microsec topology.backpressure.wait.progressive.level3.sleep.millis topology.bolt.wait.park.microsec
    topology.bolt.wait.progressive.level3.sleep.millis topology.spout.wait.park.microsec
    topology.spout.wait.progressive.level3.sleep.millis`,
  ],
  [
    ["number"],
    `storm.health.check.timeout.ms storm.nimbus.retry.interval.millis storm.nimbus.retry.intervalceiling.millis storm.nimbus.retry.times
    topology.max.replication.wait.time.sec topology.min.replication.count`,
  ],
  [
    ["classEntries"],
    `storm.cluster.metrics.consumer.register storm.metrics.reporters storm.topology.metrics.system.reporters
    topology.event.logger.register topology.metrics.reporters`,
  ],
  [
    ["number", "positive"],
    `drpc.max_buffer_size pacemaker.client.max.threads pacemaker.max.threads pacemaker.port supervisor.thrift.max_buffer_size`,
  ],
  [
    ["numberMap"],
    `isolation.scheduler.machines multitenant.scheduler.user.pools supervisor.resources.map topology.component.resources.map`,
  ],
  [
    ["notNull", "className"],
    `blacklist.scheduler.reporter blacklist.scheduler.strategy resource.aware.scheduler.priority.strategy storm.network.topography.plugin`,
  ],
  [
    ["positive", "notNull"],
    `storm.cluster.metrics.consumer.publish.interval.secs topology.localityaware.higher.bound topology.localityaware.lower.bound`,
  ],
  [["map"], `drpc.authorizer.acl storm.group.mapping.service.params`],
  [["boolean", "notNull"], "topology.disable.loadaware.messaging"],
  [["mapOfMaps"], "topology.blobstore.map"],
  [["constraints"], "topology.ras.constraints"],
  [["registrations"], "topology.kryo.register"],
  [["consumers"], "topology.metrics.consumer.register"],
  [["sensitivity"], "topology.logging.sensitivity"],
  [["pacemakerAuth"], "pacemaker.auth.method"],
  [["long", "positive"], "storm.messaging.netty.flush_timeout_ms"],
  [["impersonation"], "nimbus.impersonation.acl"],
  [["notNull", "ports"], "supervisor.slots.ports"],
  [["pools"], "resource.aware.scheduler.user.pools"],
  [["numaZones"], "supervisor.numa.meta"],
];

export const stormKeyRules: ReadonlyMap<string, readonly ValueRuleName[]> = new Map(
  keysByRules.flatMap(([rules, keys]) => keys.split(/\s+/).map((key) => [key, rules] as const)),
);
