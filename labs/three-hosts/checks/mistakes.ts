/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import { createAnswerAction, type Mistakes } from "storm-lab/lab";
import { kill, runOnEach, submit, trustAddresses } from "./actions.ts";
import { textFile } from "./cluster.ts";
import { answerWithoutRepair, question } from "./exercise.ts";
import { home } from "./machines.ts";

export const mistakes: Mistakes = {
  names: {
    none: "each mistake would edit /etc/hosts on the machine that runs the test, which a test must not do",
  },
  keys: [
    {
      name: "copies the key to only one machine",
      actions: [{ shell: "ssh-copy-id node1" }],
      fails: { reason: "ssh-password", values: ["node2"] },
    },
  ],
  "each-other": [
    {
      name: "adds only its own name to each machine",
      actions: [runOnEach("grep $node /etc/hosts | ssh $node 'cat >>/etc/hosts'")],
      fails: [
        { reason: "name-unresolved", values: ["node2", "node1"] },
        { reason: "name-unresolved", values: ["node1", "node2"] },
      ],
    },
  ],
  program: [
    {
      name: "copies the executable to only one machine",
      actions: [{ shell: `ssh node1 mkdir -p ${home}/bin && scp "$STORM_LAB_EXECUTABLE" node1:${home}/bin/storm-lab` }],
      fails: { reason: "command-failed", values: ["node2:", "No such file"] },
      undo: [{ shell: `ssh node1 rm ${home}/bin/storm-lab` }],
    },
  ],
  files: [
    {
      name: "does not copy the new zoo.cfg",
      actions: ["solution"],
      fails: { reason: "missing-server-line", values: ["node2", "node1"] },
    },
    {
      name: "uses the same myid on all machines",
      actions: ["solution", runOnEach("scp zoo.cfg $node:by-hand/")],
      fails: { reason: "wrong-myid", values: ["node2", 1] },
    },
  ],
  start: [
    {
      name: "does not start the supervisors",
      actions: ["starter", { shell: "bash start-all.sh" }],
      fails: { reason: "daemon-not-running", values: ["supervisor", "node2"] },
    },
  ],
  firewall: [
    {
      name: "does not reload the firewall rules",
      actions: [trustAddresses],
      fails: [
        { reason: "port-blocked", values: ["node1", 2181] },
        { reason: "port-unreachable", values: ["node1", 2181] },
      ],
    },
  ],
  missing: [
    {
      name: "copies the text file but does not submit the topology",
      actions: [{ shell: `scp sample.txt node2:${textFile}` }],
      fails: { reason: "not-running", values: ["wordcount2"] },
    },
  ],
  found: [
    {
      name: "copies the file to the wrong folder",
      actions: [{ shell: "scp sample.txt node3:by-hand/" }],
      fails: { reason: "not-counting", values: [1, 2] },
    },
  ],
  up: [
    {
      name: "expects the old topology to be running",
      actions: [["up", "--yes"]],
      fails: { reason: "not-running", values: ["wordcount2"] },
    },
    {
      name: "specifies a file that does not exist on the machines",
      actions: [submit("/tmp/wordcount", "--cluster", "three")],
      fails: { reason: "not-counting", values: [0, 2] },
      undo: [kill("--cluster", "three")],
    },
  ],
  off: [
    {
      name: "kills only the workers",
      actions: [["fault", "kill", "worker", "--cluster", "three"]],
      fails: "node-on",
    },
  ],
  back: [
    {
      name: "only switches the machine on",
      actions: [
        { manual: { en: "switch node3 on", zh: "打开 node3 的电源" } },
        { shell: "until ssh -o ConnectTimeout=3 node3 true; do sleep 1; done" },
      ],
      fails: { reason: "daemons-missing", values: [2, 1] },
    },
  ],
  exercise: [
    {
      name: "answers with the default port",
      actions: [createAnswerAction(question, ([, ...others]) => ["2181", ...others])],
      fails: { reason: "wrong-value-1", values: [2181] },
    },
    {
      name: "does not repair the file",
      actions: answerWithoutRepair,
      fails: [
        { reason: ["not-repaired", "daemons-missing"], values: [2, 2] },
        { reason: ["not-repaired", "daemons-missing"], values: [3, 1] },
      ],
    },
  ],
  gone: [
    {
      name: "does not remove the cluster",
      actions: [{ shell: "bash stop-all.sh" }, runOnEach(`ssh $node rm -rf by-hand ${textFile}`)],
      fails: { reason: "files-left", values: ["node1: /opt/storm-lab;"] },
    },
  ],
};
