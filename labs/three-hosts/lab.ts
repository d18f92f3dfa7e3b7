/** A cluster on three machines of the student, as in the tutorial: first by hand, then with one command. */
import type { FolderLab } from "storm-lab/lab";
import { kill, reloadFirewalls, runOnEach, submit, trustAddresses } from "./checks/actions.ts";
import {
  checkDaemonsRun,
  checkFailover,
  checkFileMissing,
  checkHostsClean,
  checkManualCluster,
  checkUpCluster,
  textFile,
} from "./checks/cluster.ts";
import { exercise } from "./checks/exercise.ts";
import { checkFirewallOpen } from "./checks/firewall.ts";
import { home, machines } from "./checks/machines.ts";
import { mistakes } from "./checks/mistakes.ts";
import {
  checkConfigured,
  checkHostNames,
  checkHostsReachable,
  checkLogins,
  checkProgram,
  checkStarted,
} from "./checks/setup-checks.ts";

const choices = ["1", "2", "3"];
const copy = runOnEach("scp zoo.cfg storm.yaml $node:by-hand/");

export const lab: FolderLab = {
  id: "three-hosts",
  minutes: 65,
  reading: { chapter: "07-when-a-worker-dies", source: "src/storm/nimbus/heartbeats.ts" },
  needs: null,
  machines,
  posixOnly: {
    en: "its steps require bash and ssh-copy-id on your machine",
    zh: "它的步骤需要你自己的机器上有 bash 和 ssh-copy-id",
  },
  mistakes,
  steps: [
    {
      id: "names",
      kind: "do",
      check: checkHostsReachable,
      test: {
        fails: [
          { reason: "ssh-unknown-host", values: ["node1"] },
          { reason: "ssh-unknown-host", values: ["node2"] },
        ],
        solution: [
          {
            manual: {
              en: "add node1, node2 and node3 with their addresses to /etc/hosts",
              zh: "把 node1、node2、node3 和它们的地址写进 /etc/hosts",
            },
          },
        ],
      },
    },
    {
      id: "keys",
      kind: "do",
      check: checkLogins,
      test: { fails: { reason: "ssh-password", values: ["node1"] }, solution: [runOnEach("ssh-copy-id $node")] },
    },
    {
      id: "each-other",
      kind: "do",
      check: checkHostNames,
      test: {
        fails: [
          { reason: "name-unresolved", values: ["node1", "node1"] },
          { reason: "name-unresolved", values: ["node1", "node2"] },
        ],
        solution: [runOnEach("grep 'node[123]' /etc/hosts | ssh $node 'cat >>/etc/hosts'")],
      },
    },
    {
      id: "program",
      kind: "do",
      check: checkProgram,
      test: {
        fails: { reason: "command-failed", values: ["node1:", "No such file"] },
        solution: [
          runOnEach(`ssh $node mkdir -p ${home}/bin && scp "$STORM_LAB_EXECUTABLE" $node:${home}/bin/storm-lab`),
        ],
      },
    },
    {
      id: "files",
      kind: "do",
      check: checkConfigured,
      test: {
        starter: [runOnEach("ssh $node 'mkdir -p by-hand/zk-data; echo 1 >by-hand/zk-data/myid'"), copy],
        fails: { reason: "missing-server-line", values: ["node2", "node1"] },
        solution: [
          "solution",
          copy,
          { shell: "ssh node2 'echo 2 >by-hand/zk-data/myid'" },
          { shell: "ssh node3 'echo 3 >by-hand/zk-data/myid'" },
        ],
      },
    },
    {
      id: "start",
      kind: "do",
      check: checkStarted,
      test: {
        fails: { reason: "daemon-not-running", values: ["zookeeper", "node1"] },
        solution: [{ shell: "bash start-all.sh" }],
      },
    },
    {
      id: "firewall",
      kind: "do",
      check: checkFirewallOpen,
      test: {
        // Linux limits the rate of its rejections, and the daemons use it up.
        fails: { reason: "port-blocked", values: ["node1", 2181, "node2"] },
        solution: [trustAddresses, reloadFirewalls, { shell: "bash start-all.sh" }],
      },
    },
    { id: "guess-file", kind: "predict", choices },
    {
      id: "missing",
      kind: "do",
      check: checkFileMissing,
      reveals: "guess-file",
      test: {
        fails: { reason: "not-running", values: ["wordcount2"] },
        solution: [{ shell: `scp sample.txt node2:${textFile}` }, submit(textFile, "--config", "storm.yaml")],
      },
    },
    {
      id: "found",
      kind: "do",
      check: checkManualCluster,
      test: {
        fails: { reason: "not-counting", values: [1, 2] },
        solution: [{ shell: `scp sample.txt node3:${textFile}` }],
      },
    },
    {
      id: "up",
      kind: "do",
      check: checkUpCluster,
      test: {
        starter: [kill("--config", "storm.yaml"), { shell: "bash stop-all.sh" }],
        fails: "missing-cluster",
        solution: [["up", "--yes"], submit(textFile, "--cluster", "three")],
      },
    },
    { id: "guess-off", kind: "predict", choices },
    {
      id: "off",
      kind: "break",
      check: checkFailover,
      reveals: "guess-off",
      test: {
        fails: { reason: "node-on", values: ["node3", "node2", "node3"] },
        solution: [{ manual: { en: "switch node3 off", zh: "关掉 node3 的电源" } }],
      },
    },
    {
      id: "back",
      kind: "do",
      check: checkDaemonsRun,
      test: {
        fails: { reason: "daemons-missing", values: [2, 1] },
        solution: [
          { manual: { en: "switch node3 on", zh: "打开 node3 的电源" } },
          { shell: "until ssh -o ConnectTimeout=3 node3 true; do sleep 1; done" },
          ["up", "--yes"],
        ],
      },
    },
    exercise,
    {
      id: "gone",
      kind: "do",
      check: checkHostsClean,
      test: {
        fails: { reason: "files-left", values: ["node1: /opt/storm-lab by-hand"] },
        solution: [
          { shell: "bash stop-all.sh" },
          ["down", "--cluster", "three", "--yes"],
          runOnEach(`ssh $node rm -rf by-hand ${textFile}`),
        ],
      },
    },
  ],
};
