/**
 * The keys for permissions and encryption. A classroom's cluster has neither.
 * Source: Storm's Config and DaemonConfig, 2.8.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import { anything, ignored, type KeySpec, type Keys, secret, unsupported } from "../key.ts";

const openCluster = {
  en: "storm-lab does not check users or permissions; Apache Storm can",
  zh: "storm-lab 不检查用户和权限；Apache Storm 可以",
};
const ofWorkers = {
  en: "storm-lab's workers log in to ZooKeeper the same way as their supervisor",
  zh: "storm-lab 的 worker 登录 ZooKeeper 的方式与其 supervisor 相同",
};
const noTls = {
  en: "storm-lab does not encrypt connections; Apache Storm can",
  zh: "storm-lab 不加密连接；Apache Storm 可以",
};
const noHttps = {
  en: "storm-lab does not support HTTPS; Apache Storm does",
  zh: "storm-lab 不支持 HTTPS；Apache Storm 支持",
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
    { en: "certificate passwords", zh: "证书的密码" },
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
    { en: "certificate passwords", zh: "证书的密码" },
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
    { en: "user permissions", zh: "用户的操作和查看权限" },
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
    { en: "authentication of daemons, workers and users", zh: "守护进程、worker 和用户的认证方式" },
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
    { en: "certificate passwords", zh: "证书的密码" },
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
      { en: "user:password that workers use for ZooKeeper", zh: "worker 在 ZooKeeper 里的 user:password" },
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
  ...unsetKeys(["ui.https.port", "logviewer.https.port"], { en: "HTTPS port", zh: "HTTPS 的端口" }, noHttps),
  ...presetKeys({ "storm.zookeeper.auth.user": null }, { en: "ZooKeeper user", zh: "ZooKeeper 的用户" }, openCluster),
  "storm.zookeeper.auth.password": secret(
    unsupported(null, anything, { en: "password for the ZooKeeper user", zh: "ZooKeeper 用户的密码" }, openCluster),
  ),
  ...presetKeys(
    { "storm.zookeeper.ssl.enable": false, "storm.zookeeper.ssl.hostnameVerification": false },
    { en: "TLS for ZooKeeper connections", zh: "ZooKeeper 连接的 TLS 设置" },
    noTls,
  ),
  ...presetKeys(
    {
      "nimbus.thrift.client.use.tls": false,
      "topology.worker.nimbus.thrift.client.use.tls": false,
      "storm.messaging.netty.authentication": false,
    },
    { en: "encryption and authentication between processes", zh: "进程之间的加密和认证" },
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
