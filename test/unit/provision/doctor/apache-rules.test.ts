/**
 * Tests the doctor's validation of typical zoo.cfg and storm.yaml files. test/interop/provision/doctor compares the
 * rules with Apache's parsers.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Cause, decideStartOutcome } from "../../../../provision/doctor/apache/cause.ts";
import { hasStormKeys, judgeStormYaml } from "../../../../provision/doctor/apache/storm-yaml.ts";
import { judgeZooCfg } from "../../../../provision/doctor/apache/zoo-cfg.ts";
import { suggestKey } from "../../../../src/storm/conf/index.ts";

function summarize(causes: readonly Cause[]): string {
  return [decideStartOutcome(causes), ...causes.map(({ id, line }) => (line === null ? id : `${id}@${line}`))].join(
    " ",
  );
}

const alone = "dataDir=data\nclientPort=2181\n";
const two = "server.1=a:2888:3888\nserver.2=b:2888:3888\n";
const limits = "initLimit=10\nsyncLimit=5\n";
const ensemble = alone + limits + two;

const zooCfgs: readonly (readonly [text: string, expected: string])[] = [
  [`${alone}audit.enable=true\nreconfigEnabled=true\nauthProvider.1=a.B`, "starts"],
  [`zoo.cfg\n${alone}`, "starts stray-line@1"],
  [`${alone}zookeeper.snapCount=10\nticktime=1`, "starts key-prefix@3 key-case@4"],
  ["dataDir=data # here\nclientPort=2181", "starts comment-behind-value@1"],
  ["dataDir=data\nclientPort=2181 # port", "fails comment-behind-value@2"],
  ["dataDir=~/zk\nclientPort=2181", "starts tilde@1"],
  ["dataDir=D:\\zk\nclientPort=2181", "starts single-backslash@1"],
  ["dataDir=C:\\users\\zk\nclientPort=2181", "fails unicode-escape@1 single-backslash@1"],
  [`\uFEFF${alone}`, "fails byte-order-mark@1 key-missing"],
  ["dataDir=data\nclientPort={{ port }}", "fails template-variable@2"],
  [`dataDir=data\n${limits}${two}`, "no-clients key-missing"],
  [`dataDir=data\n${limits}server.1=a:1:2;3\nserver.2=b:1:2;3`, "starts"],
  [alone + two, "fails key-missing key-missing"],
  [`${alone}${limits}${two}server.3=c:2888:3888 `, "fails server-space@7"],
  [`${alone}${limits}${two}server.3=c：2888：3888`, "fails lookalike@7"],
  [`${alone}${limits}${two}server.3=b:2888:3889`, "depends address-twice@7"],
  [`${alone}standaloneEnabled=false`, "fails no-servers@3"],
  [`${alone}server.1=<host>:2888:3888`, "starts lone-server@3"],
  [`${alone}${limits}standaloneEnabled=false\nserver.1=a:2888:3888`, "starts"],
  [`${alone}${limits}${two}server.3=<host>:2888:3888`, "depends template-host@7"],
  [`${alone}electionAlg=0`, "fails election-algorithm@3"],
  [`${alone}secureClientPort=2281\nmetricsProvider.className=a.B`, "depends class-path@4 tls@3"],
  [`${alone}clientPortAddress=192.0.2.1`, "depends own-address@3"],
  [`${alone}clientPortAddress=127.0.0.2\nadmin.serverAddress=localhost`, "starts"],
  [Buffer.from(`\n${alone}`, "utf16le").toString(), "fails utf-16"],
  ["dataDir=data\nclientPort=65535\nmaxClientCnxns=2147483647\nelectionAlg=3\npeerType=Observer", "starts"],
  ["dataDir=data\nclientPort=0\nadmin.serverPort=0", "starts"],
  ["dataDir=data\nclientPort=65536", "fails not-a-port@2"],
  ['dataDir=data\nclientPort="2181"', "fails quoted-value@2"],
  ["dataDir=data\nclientPort=8080", "depends admin-port@2"],
  ["dataDir=data\nclientPort=8080\nadmin.enableServer=false", "starts"],
  ["dataDir=data\nclientPort＝2181", "no-clients lookalike@2 key-missing"],
  [`${alone}maxClientCnxns=2147483648`, "fails not-a-number@3"],
  [`${alone}jvm.pause.sleep.time.ms=1s\nversion=3.9`, "fails not-a-number@3 not-a-number@4"],
  [`${alone}syncEnabled=yes\npeerType=leader\ntickTime=0`, "fails not-a-boolean@3 peer-type@4 zero@5"],
  [`${alone}snapCount={{ count }}\nforceSync=no # fast`, "starts template-variable-kept@3 comment-behind-value@4"],
  [`${alone}dataLogDir=$HOME/log`, "depends template-variable-kept@3"],
  [`${alone}dataLogDir=`, "depends empty-folder@3"],
  [`${alone}dataLogDir="log"`, "starts quoted-value@3"],
  [`${alone}dataLogDir=“log”`, "starts lookalike@3"],
  [`${alone}dataLogDir=D:/log`, "starts windows-path@3"],
  [`${alone}secureClientPortAddress=localhost`, "fails needs-key@3"],
  [`${alone}quorum.auth.learnerRequireSasl=true`, "fails needs-key@3"],
  [`${alone}tickTime=100\nminSessionTimeout=2000`, "starts"],
  [`${alone}tickTime=100\nminSessionTimeout=2001`, "fails session-timeouts@4"],
  [`${alone}dynamicConfigFile=servers.cfg`, "depends other-file@3"],
  [`${alone}dynamicConfigFile=servers.cfg\n${two}`, "fails dynamic-and-static@4 dynamic-and-static@5"],
  [`${alone}server.1=a:2888:3888:observer`, "fails only-observers"],
  [`${alone}sslQuorum=true\nquorum.auth.enableSasl=true`, "starts"],
  [`${ensemble}sslQuorum=true\nquorum.auth.enableSasl=true`, "depends tls@7 sasl@8"],
  [`${ensemble}server.3=[::1]:2888:3888:observer;[::1]:2181`, "starts"],
  [`${ensemble}server.c=c:2888:3888`, "fails server-id@7"],
  [`${ensemble}server.3=c:2888`, "fails server-form@7"],
  [`${ensemble}server.3=c:2888:3888:leader`, "fails server-form@7"],
  [`${ensemble}server.3=c:2888:3888;client`, "fails server-form@7"],
  [`${ensemble}server.3=c:2888:2888`, "fails server-ports@7"],
  [`${ensemble}server.3=c:2181:3888`, "depends address-twice@7"],
  [`${ensemble}server.3=c:2888:3888;2181;2281`, "depends tls@7"],
  [`${ensemble}server.3=c:2888:3888|d:2888:3888`, "depends several-addresses@7"],
  [`${ensemble}group.1=1:2\nweight.1=2`, "starts"],
  [`${ensemble}group.1=1`, "fails groups@7"],
  [`${ensemble}group.1=1:2\ngroup.2=2`, "fails groups@8"],
  [`${ensemble}group.1=1:2\nweight.1=high`, "fails groups@8"],
];

const stormYamls: readonly (readonly [text: string, expected: string])[] = [
  ["# only comments", "starts"],
  ["topology.metrics.consumer.register:\n  - class: a.B\n    parallelism.hint: 1", "starts"],
  ['nimbus.seeds: [\n"a",\n"b"]\nui.host: n\nstorm.local.dir: .', "starts"],
  ["nimbus.host: a", "starts nimbus-host@1"],
  ["ui.port: 1\nui.port: 2", "starts key-twice@2"],
  ["storm.local.dir: ~/storm", "starts tilde@1"],
  ["storm.messaging.transport: backtype.storm.messaging.netty.Context", "starts old-class@1"],
  ["storm.thrift.transport: backtype.storm.security.auth.SimpleTransportPlugin", "fails old-class@1"],
  ["storm.scheduler: org.apache.storm.scheduler.resource.ResourceAwareScheduler", "starts"],
  ["storm.scheduler: org.apache.storm.scheduler.IsolationScheduler", "fails needs-key@1"],
  ["storm.zookeeper.auth.scheme: digest", "fails needs-key@1"],
  [
    "storm.cluster.metrics.consumer.register: [{ class: backtype.storm.metric.LoggingClusterMetricsConsumer }]",
    "starts",
  ],
  ["storm.scheduler: a.B", "depends class-path@1"],
  ["nimbus.childopts: -XX:+UseConcMarkSweepGC", "fails java-option@1"],
  ["nimbus.childopts: -XX:+IgnoreUnrecognizedVMOptions -XX:+UseConcMarkSweepGC", "starts"],
  ["worker.childopts: -Xloggc:%ID%.log -XX:+PrintGCDateStamps", "starts java-option@1"],
  ["storm.cluster.state.store: org.apache.storm.cluster_state.zookeeper_state_factory", "fails removed-class@1"],
  ["nimbus.blobstore.class: org.apache.storm.hdfs.blobstore.HdfsBlobStore", "depends class-path@1"],
  ["storm.messaging.transport: backtype.storm.messaging.zmq", "starts removed-class@1"],
  ["storm.scheduler: a.Outer$Inner", "depends class-path@1"],
  ['storm.scheduler: "%class%"', "fails template-variable@1"],
  ['storm.zookeeper.servers:\n  - "%zk%"', "fails template-variable@2"],
  ['storm.zookeeper.servers:\n  - a\n  - "%zk%"', "starts template-variable-kept@3"],
  ['nimbus.host: "%nimbus%"', "starts nimbus-host-variable@1"],
  ["nimbus.seeds: [a]\nnimbus.host: a", "starts old-keys@2"],
  ["ui.port: 1\npacemaker.host: a\nzmq.hwm: 0", "starts old-keys@2"],
  ["storm:\n  urls: [a]", "starts no-storm-keys"],
  ["ui.port: %PORT%", "fails template-variable@1"],
  ["storm.zookeeper.servers:\n  - {{ host }}", "fails template-variable@1"],
  ["storm.zookeeper.servers:\n  - “a”", "fails lookalike@2"],
  ['storm.zookeeper.servers: ["a:2181"]', "fails not-a-host@1"],
  ["storm.zookeeper.servers:\nui.port: 1", "fails empty-value@1"],
  ["storm.zookeeper.servers:\n  -a", "fails dash-space@2"],
  ["storm.zookeeper.servers:\n\t- a", "fails tab@2"],
  [' storm.zookeeper.servers:\n     - "a"\nnimbus.seeds: ["a"]', "fails mixed-indent@3"],
  ["ui.port: 1\n ui.host: a", "fails mixed-indent@2"],
  ["ui.port:1\nui.host: a", "fails colon-space@1"],
  ["ui.port：1", "fails lookalike@1"],
  ['storm.local.dir: "D:\\data"', "fails backslash-in-quotes@1"],
  ['nimbus.seeds: "a"\nui.port: "1"', "fails wrong-type@1 wrong-type@2"],
  ["storm.cluster.mode: local", "fails local-mode@1"],
  ["storm.zookeeper.root: storm", "fails root-path@1"],
  ["storm.zookeeper.port: 65535\nnimbus.thrift.port: 65536", "fails not-a-port@2"],
  ['storm.scheduler: ""\nstorm.zookeeper.servers: []', "fails empty-value@1 empty-value@2"],
  ["storm.scheduler: org.apache.storm.scheduler.IsolationScheduler\nisolation.scheduler.machines: { wc: 1 }", "starts"],
  ['storm.zookeeper.auth.scheme: digest\nstorm.zookeeper.superACL: "sasl:storm"', "starts"],
  ['storm.zookeeper.servers: ["a,b"]', "depends not-a-host@1"],
  ['nimbus.seeds: ["a:6627"]', "starts not-a-host@1"],
  ["java.security.auth.login.config: jaas.conf\nui.port: 1", "depends other-file@1"],
  ["nimbus.thrift.tls.port: 6629\nstorm.zookeeper.ssl.enable: true", "depends tls@1 tls@2"],
  ["nimbus.thrift.tls.port: 0", "starts"],
  ["nimbus.authorizer: org.apache.storm.security.auth.authorizer.SimpleACLAuthorizer", "starts authorizer@1"],
  ["storm.local.dir: “data”", "starts lookalike@1"],
  ["storm.local.dir: $HOME/storm", "starts template-variable-kept@1"],
  ["nimbus.childopts: -javaagent:a.jar\nui.childopts: -javaagent:a.jar", "depends other-file@1"],
  [
    "supervisor.slots.ports: [6700, 6701]\ntopology.kryo.register: [a.B, { a.C: a.D }]\ntopology.environment: { A: b }",
    "starts",
  ],
  ["supervisor.slots.ports: [6700, 6700]", "fails wrong-type@1"],
  ["supervisor.slots.ports: [0]\nui.port: 1.5", "fails wrong-type@1 wrong-type@2"],
  ["topology.environment: { A: 1 }\ntopology.kryo.register: [1]", "fails wrong-type@1 wrong-type@2"],
];

describe("the doctor's rules for Apache's programs", () => {
  it("validate a zoo.cfg", () => {
    for (const [text, expected] of zooCfgs) assert.equal(summarize(judgeZooCfg(text).causes), expected, text);
  });

  it("validate a storm.yaml", () => {
    for (const [text, expected] of stormYamls) assert.equal(summarize(judgeStormYaml(text).causes), expected, text);
  });

  it("name all options of a line that Java refuses", () => {
    const { causes } = judgeStormYaml("nimbus.childopts: -XX:+PrintGCDateStamps -Xmx1g -XX:GCLogFileSize=1M");
    assert.equal(causes[0]?.values.value, "-XX:+PrintGCDateStamps -XX:GCLogFileSize=1M");
  });

  it("suggest a key only for a misspelling", () => {
    for (const key of ["pacemaker.host", "storm.messaging.netty.max_retries", "topology.executor.send.buffer.size"])
      assert.equal(suggestKey(key), null, key);
    for (const key of ["storm.zookeper.server", "storm_zookeeper_servers", "storm.zookeeper.serevrs"])
      assert.equal(suggestKey(key), "storm.zookeeper.servers", key);
  });

  it("distinguish a storm.yaml from other YAML", () => {
    assert.equal(hasStormKeys(' nimbus.seeds: ["a"]'), true);
    assert.equal(hasStormKeys("services:\n  nimbus:\n    image: storm"), false);
    assert.equal(hasStormKeys("name: words\nconfig:\n  topology.workers: 1"), false);
  });
});
