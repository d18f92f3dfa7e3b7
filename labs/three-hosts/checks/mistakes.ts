/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import { createAnswerAction, type Mistakes } from "storm-lab/lab";
import { kill, runOnEach, submit, trustAddresses } from "./actions.ts";
import { textFile } from "./cluster.ts";
import { answerWithoutRepair, question } from "./exercise.ts";
import { home } from "./machines.ts";

export const mistakes: Mistakes = {
  names: {
    none: "each one is an edit of /etc/hosts of the machine that runs the test, which a test must not change",
  },
  keys: [
    {
      name: "copies the key to one machine",
      actions: [{ shell: "ssh-copy-id node1" }],
      fails: /^node2 asks for a password/,
    },
  ],
  "each-other": [
    {
      name: "tells each machine only its own name",
      actions: [runOnEach("grep $node /etc/hosts | ssh $node 'cat >>/etc/hosts'")],
      fails: /^(node1 does not know node2|node2 does not know node1)/,
    },
  ],
  program: [
    {
      name: "copies it to one machine",
      actions: [{ shell: `ssh node1 mkdir -p ${home}/bin && scp "$STORM_LAB_EXECUTABLE" node1:${home}/bin/storm-lab` }],
      fails: /^node2: .*No such file/,
      undo: [{ shell: `ssh node1 rm ${home}/bin/storm-lab` }],
    },
  ],
  files: [
    { name: "does not copy the new zoo.cfg", actions: ["solution"], fails: /^zoo.cfg on node1 has no server node2/ },
    {
      name: "keeps one myid for all",
      actions: ["solution", runOnEach("scp zoo.cfg $node:by-hand/")],
      fails: /^myid on node2 says 1/,
    },
  ],
  start: [
    {
      name: "adds no supervisors",
      actions: ["starter", { shell: "bash start-all.sh" }],
      fails: /^supervisor does not run on node2/,
    },
  ],
  firewall: [{ name: "does not reload the rules", actions: [trustAddresses], fails: /^node1 cannot reach port 2181/ }],
  missing: [
    {
      name: "copies the text, and submits nothing",
      actions: [{ shell: `scp sample.txt node2:${textFile}` }],
      fails: /^topology "wordcount2" is not running/,
    },
  ],
  found: [
    {
      name: "copies the file into another folder",
      actions: [{ shell: "scp sample.txt node3:by-hand/" }],
      fails: /^1 of 2 machines count/,
    },
  ],
  up: [
    { name: "expects the old topology", actions: [["up", "--yes"]], fails: /^topology "wordcount2" is not running/ },
    {
      name: "names a file that the machines lack",
      actions: [submit("/tmp/wordcount", "--cluster", "three")],
      fails: /^0 of 2 machines count/,
      undo: [kill("--cluster", "three")],
    },
  ],
  off: [
    {
      name: "kills only the workers",
      actions: [["fault", "kill", "worker", "--cluster", "three"]],
      fails: /^node3 is on/,
    },
  ],
  back: [
    {
      name: "only switches it on",
      actions: [
        { manual: { en: "switch node3 on", zh: "打开 node3 的电源" } },
        { shell: "until ssh -o ConnectTimeout=3 node3 true; do sleep 1; done" },
      ],
      fails: /^2 ZooKeeper servers, nimbus, 1 supervisor\b/,
    },
  ],
  exercise: [
    {
      name: "gives the usual port",
      actions: [createAnswerAction(question, ([, ...others]) => ["2181", ...others])],
      fails: /^2181 is not the wrong value/,
    },
    {
      name: "repairs nothing",
      actions: answerWithoutRepair,
      fails: /still has \d+; (2 ZooKeeper servers, nimbus, 2 supervisors|3 ZooKeeper servers, nimbus, 1 supervisor)$/,
    },
  ],
  gone: [
    {
      name: "keeps the cluster",
      actions: [{ shell: "bash stop-all.sh" }, runOnEach(`ssh $node rm -rf by-hand ${textFile}`)],
      fails: /^node1: \/opt\/storm-lab;/,
    },
  ],
};
