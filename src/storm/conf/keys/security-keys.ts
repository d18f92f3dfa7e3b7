/**
 * The keys for permissions and encryption. A classroom's cluster has neither.
 * Source: Storm's Config and DaemonConfig, 2.8.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import { anything, ignored, type KeySpec, type Keys, secret, unsupported } from "../key.ts";

const openCluster = {
  en: "storm-lab does not check users and permissions; Apache Storm can",
  zh: "storm-lab 不检查用户和权限；Apache Storm 可以",
};
const ofWorkers = {
  en: "storm-lab's workers log in to ZooKeeper as their supervisor does",
  zh: "storm-lab 的 worker 用和它的 supervisor 相同的方式登录 ZooKeeper",
};
const noTls = {
  en: "storm-lab does not encrypt connections; Apache Storm can",
  zh: "storm-lab 不加密连接；Apache Storm 可以",
};
const noHttps = {
  en: "storm-lab does not support HTTPS; Apache Storm does",
  zh: "storm-lab 没有 HTTPS；Apache Storm 有",
};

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
    { en: "certificates for HTTPS", zh: "HTTPS 的证书" },
    noHttps,
  ),
  ...secretKeys(
    ["key.password", "keystore.password", "truststore.password"].map((end) => `${daemon}.https.${end}`),
    { en: "passwords of the certificates", zh: "证书的密码" },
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
    { en: "certificates for Thrift over TLS", zh: "Thrift over TLS 的证书" },
    noTls,
  ),
  ...secretKeys(
    [
      "client.keystore.password",
      "client.truststore.password",
      "server.keystore.password",
      "server.truststore.password",
    ].map((end) => `${daemon}.thrift.tls.${end}`),
    { en: "passwords of the certificates", zh: "证书的密码" },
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
    { en: "what users may do and see", zh: "用户可以做什么、看什么" },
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
    { en: "how daemons, workers and users log in", zh: "守护进程、worker 和用户如何登录" },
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
    { en: "encryption between processes", zh: "进程之间的加密" },
    noTls,
  ),
  ...secretKeys(
    ["storm.zookeeper.ssl.keystore.password", "storm.zookeeper.ssl.truststore.password"],
    { en: "passwords of the certificates", zh: "证书的密码" },
    noTls,
  ),
  "storm.zookeeper.superACL": secret(
    ignored(
      undefined,
      anything,
      { en: "Apache Storm: who may change the znodes of workers", zh: "Apache Storm：谁可以修改 worker 的 znode" },
      ofWorkers,
    ),
  ),
  "storm.zookeeper.topology.auth.scheme": ignored(
    undefined,
    anything,
    { en: "how workers log in to ZooKeeper: digest", zh: "worker 如何登录 ZooKeeper：digest" },
    ofWorkers,
  ),
  "storm.zookeeper.topology.auth.payload": secret(
    ignored(
      undefined,
      anything,
      { en: "user:password of the workers in ZooKeeper", zh: "worker 在 ZooKeeper 里的 user:password" },
      ofWorkers,
    ),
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
    { en: "users who may see the UI and the logs", zh: "可以查看 UI 和日志的用户" },
    openCluster,
  ),
  ...unsetKeys(["ui.https.port", "logviewer.https.port"], { en: "port for HTTPS", zh: "HTTPS 的端口" }, noHttps),
  ...presetKeys({ "storm.zookeeper.auth.user": null }, { en: "ZooKeeper's user", zh: "ZooKeeper 的用户" }, openCluster),
  "storm.zookeeper.auth.password": secret(
    unsupported(null, anything, { en: "password of ZooKeeper's user", zh: "ZooKeeper 用户的密码" }, openCluster),
  ),
  ...presetKeys(
    { "storm.zookeeper.ssl.enable": false, "storm.zookeeper.ssl.hostnameVerification": false },
    { en: "TLS to ZooKeeper", zh: "到 ZooKeeper 的 TLS" },
    noTls,
  ),
  ...presetKeys(
    {
      "nimbus.thrift.client.use.tls": false,
      "topology.worker.nimbus.thrift.client.use.tls": false,
      "storm.messaging.netty.authentication": false,
    },
    { en: "encryption and login between processes", zh: "进程之间的加密和登录" },
    noTls,
  ),
  ...presetKeys(
    { "storm.blobstore.acl.validation.enabled": false },
    { en: "users who may read a blob", zh: "可以读取 blob 的用户" },
    openCluster,
  ),
  ...presetKeys(
    { "pacemaker.auth.method": "NONE", "pacemaker.kerberos.users": [] },
    { en: "users who may send heartbeats to Pacemaker", zh: "可以向 Pacemaker 发送心跳的用户" },
    openCluster,
  ),
  ...presetKeys(
    { "storm.auth.simple-white-list.users": [] },
    { en: "users who may connect", zh: "可以连接的用户" },
    openCluster,
  ),
};

/** Defines unsupported keys that have no default value in Storm. */
function unsetKeys(names: readonly string[], meaning: Text, why: Text): Keys {
  return Object.fromEntries(names.map((name) => [name, unsupported(undefined, anything, meaning, why)]));
}

function secretKeys(names: readonly string[], meaning: Text, why: Text): Keys {
  return Object.fromEntries(Object.entries(unsetKeys(names, meaning, why)).map(([name, spec]) => [name, secret(spec)]));
}

function presetKeys(defaults: Readonly<Record<string, unknown>>, meaning: Text, why: Text): Keys {
  return Object.fromEntries(
    Object.entries(defaults).map(([name, value]): [string, KeySpec] => [
      name,
      unsupported(value, anything, meaning, why),
    ]),
  );
}
