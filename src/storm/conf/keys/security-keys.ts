/** The keys for permissions and encryption. A classroom's cluster has neither. Source: Storm's Config and DaemonConfig, 2.8. */
import { anything, ignored, type KeySpec, type Keys, secret, unsupported } from "../key.ts";

const openCluster = "storm-lab does not check users and permissions; Apache Storm can";
const ofWorkers = "storm-lab's workers log in to ZooKeeper as their supervisor does";
const noTls = "storm-lab does not encrypt connections; Apache Storm can";
const noHttps = "storm-lab has no HTTPS; Apache Storm has";

const httpsKeys = (daemon: string) => ({
  ...unsetKeys(
    [
      "enable.ssl.reload",
      "keystore.path",
      "keystore.type",
      "need.client.auth",
      "truststore.path",
      "truststore.type",
      "want.client.auth",
    ].map((end) => `${daemon}.https.${end}`),
    "certificates for HTTPS",
    noHttps,
  ),
  ...secretKeys(
    ["key.password", "keystore.password", "truststore.password"].map((end) => `${daemon}.https.${end}`),
    "passwords of the certificates",
    noHttps,
  ),
});
const thriftTlsKeys = (daemon: string) => ({
  ...unsetKeys(
    [
      "client.cert.path",
      "client.key.path",
      "client.keystore.path",
      "client.truststore.path",
      "server.keystore.path",
      "server.truststore.path",
    ].map((end) => `${daemon}.thrift.tls.${end}`),
    "certificates for Thrift over TLS",
    noTls,
  ),
  ...secretKeys(
    [
      "client.keystore.password",
      "client.truststore.password",
      "server.keystore.password",
      "server.truststore.password",
    ].map((end) => `${daemon}.thrift.tls.${end}`),
    "passwords of the certificates",
    noTls,
  ),
});

export const securityKeys: Keys = {
  ...unsetKeys(
    [
      "nimbus.admins.groups",
      "nimbus.daemon.user",
      "nimbus.daemon.users",
      "nimbus.groups",
      "nimbus.impersonation.acl",
      "nimbus.supervisor.users",
      "nimbus.users",
      "supervisor.authorizer",
      "drpc.authorizer",
      "drpc.authorizer.acl",
      "topology.users",
      "topology.groups",
      "topology.readonly.users",
      "topology.readonly.groups",
      "logs.groups",
      "drpc.http.filter",
      "drpc.http.filter.params",
    ],
    "what users may do and see",
    openCluster,
  ),
  ...unsetKeys(
    [
      "storm.zookeeper.drpcACL",
      "nimbus.autocredential.plugins.classes",
      "nimbus.credential.renewers.classes",
      "nimbus.thrift.transport",
      "supervisor.thrift.transport",
      "drpc.thrift.transport",
      "drpc.invocations.thrift.transport",
      "supervisor.worker.launcher",
    ],
    "how daemons, workers and users log in",
    openCluster,
  ),
  ...unsetKeys(
    [
      "nimbus.thrift.tls.server.only",
      "supervisor.thrift.client.use.tls",
      "supervisor.thrift.tls.client.auth.required",
      "storm.messaging.netty.tls.enable",
      "storm.messaging.netty.tls.keystore.path",
      "storm.messaging.netty.tls.truststore.path",
      "storm.zookeeper.ssl.keystore.path",
      "storm.zookeeper.ssl.truststore.path",
    ],
    "encryption between processes",
    noTls,
  ),
  ...secretKeys(
    ["storm.zookeeper.ssl.keystore.password", "storm.zookeeper.ssl.truststore.password"],
    "passwords of the certificates",
    noTls,
  ),
  "storm.zookeeper.superACL": secret(
    ignored(undefined, anything, "Apache Storm: who may change the znodes of workers", ofWorkers),
  ),
  "storm.zookeeper.topology.auth.scheme": ignored(
    undefined,
    anything,
    "how workers log in to ZooKeeper: digest",
    ofWorkers,
  ),
  "storm.zookeeper.topology.auth.payload": secret(
    ignored(undefined, anything, "user:password of the workers in ZooKeeper", ofWorkers),
  ),
  ...thriftTlsKeys("nimbus"),
  ...thriftTlsKeys("supervisor"),
  ...httpsKeys("ui"),
  ...httpsKeys("logviewer"),
  ...httpsKeys("drpc"),
  ...presetKeys(
    {
      "ui.users": null,
      "ui.filter": null,
      "ui.filter.params": null,
      "logviewer.filter": null,
      "logviewer.filter.params": null,
      "logs.users": null,
    },
    "users who may see the UI and the logs",
    openCluster,
  ),
  ...unsetKeys(["ui.https.port", "logviewer.https.port"], "port for HTTPS", noHttps),
  ...presetKeys({ "storm.zookeeper.auth.user": null }, "ZooKeeper's user", openCluster),
  "storm.zookeeper.auth.password": secret(unsupported(null, anything, "password of ZooKeeper's user", openCluster)),
  ...presetKeys(
    { "storm.zookeeper.ssl.enable": false, "storm.zookeeper.ssl.hostnameVerification": false },
    "TLS to ZooKeeper",
    noTls,
  ),
  ...presetKeys(
    {
      "nimbus.thrift.client.use.tls": false,
      "topology.worker.nimbus.thrift.client.use.tls": false,
      "storm.messaging.netty.authentication": false,
    },
    "encryption and login between processes",
    noTls,
  ),
  ...presetKeys({ "storm.blobstore.acl.validation.enabled": false }, "users who may read a blob", openCluster),
  ...presetKeys(
    { "pacemaker.auth.method": "NONE", "pacemaker.kerberos.users": [] },
    "users who may send heartbeats to Pacemaker",
    openCluster,
  ),
  ...presetKeys({ "storm.auth.simple-white-list.users": [] }, "users who may connect", openCluster),
};

/** Keys that Storm's defaults do not set. */
function unsetKeys(names: readonly string[], meaning: string, why: string): Keys {
  return Object.fromEntries(names.map((name) => [name, unsupported(undefined, anything, meaning, why)]));
}

function secretKeys(names: readonly string[], meaning: string, why: string): Keys {
  return Object.fromEntries(Object.entries(unsetKeys(names, meaning, why)).map(([name, spec]) => [name, secret(spec)]));
}

function presetKeys(defaults: Readonly<Record<string, unknown>>, meaning: string, why: string): Keys {
  return Object.fromEntries(
    Object.entries(defaults).map(([name, value]): [string, KeySpec] => [
      name,
      unsupported(value, anything, meaning, why),
    ]),
  );
}
