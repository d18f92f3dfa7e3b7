/**
 * ZooKeeper by hand, as in the tutorial: one server, then three, then server failures, and finally the student's
 * own programs.
 */
import { type Check, type FolderCheckContext, type FolderLab, withJava } from "storm-lab/lab";
import { all, alone, createElectionTest, createNode, sample, startServer } from "./checks/actions.ts";
import { checkTakeover } from "./checks/election.ts";
import { inJava } from "./checks/in-java.ts";
import { mistakes } from "./checks/mistakes.ts";
import { checkImok, checkNode, checkStandalone, isRefused, readNodeBaseline } from "./checks/one-server.ts";
import { createMembersCheck } from "./checks/registry.ts";
import {
  checkConfigsWritten,
  checkFollower,
  checkLeader,
  checkMajorityBack,
  checkMajorityLost,
  checkNodeCopied,
  checkStillWrites,
  checkWaitsAlone,
  readEnsemble,
  readEnsembleNode,
} from "./checks/three-servers.ts";

const choices = ["1", "2", "3"];

const inTypeScript: FolderLab = {
  id: "zookeeper",
  minutes: 55,
  reading: { chapter: "08-zookeeper", source: "src/zookeeper/server/requests/preparer.ts" },
  needs: null,
  ports: [2181, 2182, 2183, 8001, 8002, 8003, 9001, 9002, 9003],
  edits: [
    {
      edit: "leader.ts",
      from: `  // 1. Does this node go away with its program? 程序结束后，这个节点会消失吗？
  const mode = CreateMode.PERSISTENT_SEQUENTIAL;`,
      to: `  // This node goes away with the session of its program. 会话结束后，这个节点就会消失。
  const mode = CreateMode.EPHEMERAL_SEQUENTIAL;`,
    },
    {
      edit: "leader.ts",
      from: `  // 2. Who tells this program that a candidate has left? 有人离开时，谁来告诉这个程序？
  client.getChildren("/election", (`,
      to: `  // ZooKeeper calls \`look\` once, at the next change. 下次有变化时，ZooKeeper 会调用一次 look。
  client.getChildren("/election", look, (`,
    },
  ],
  mistakes,
  steps: [
    { id: "guess-refused", kind: "predict", choices },
    {
      id: "one",
      kind: "do",
      baseline: isRefused,
      check: combineChecks(checkStandalone, checkNode),
      reveals: "guess-refused",
      test: {
        // The student begins with a server that exits immediately, because it has no zoo.cfg.
        starter: [{ start: ["zookeeper"], name: "one" }],
        fails: { reason: ["invalid-config", "SL-ZK-CONFIG-READ"], values: ["zoo.cfg"] },
        solution: [{ write: "zoo.cfg", text: sample }, alone, createNode("/lab", "hello")],
      },
    },
    {
      id: "ruok",
      kind: "do",
      baseline: readNodeBaseline,
      check: checkImok,
      test: {
        fails: /^ruok is not executed because it is not in the whitelist/,
        solution: [{ stop: "one" }, "solution", alone],
      },
    },
    {
      id: "files",
      kind: "do",
      check: checkConfigsWritten,
      test: {
        starter: [{ stop: "one" }, { write: "8003/zoo.cfg", text: "dataDirr=./zk-data/8003/data\n" }],
        fails: { reason: "SL-ZK-CONFIG-UNKNOWN", values: ["zoo.cfg", "dataDirr"] },
        solution: ["solution"],
      },
    },
    { id: "guess-alone", kind: "predict", choices },
    {
      id: "alone",
      kind: "do",
      check: checkWaitsAlone,
      reveals: "guess-alone",
      test: { fails: "server-1-silent", solution: [startServer(1)] },
    },
    { id: "guess-leader", kind: "predict", choices },
    {
      id: "leader",
      kind: "do",
      check: checkLeader,
      reveals: "guess-leader",
      test: { fails: "server-1-waits", solution: [startServer(2)] },
    },
    { id: "guess-third", kind: "predict", choices: ["1", "2"] },
    {
      id: "third",
      kind: "do",
      check: combineChecks(checkFollower, checkNodeCopied),
      reveals: "guess-third",
      test: {
        fails: { reason: ["server-1-follower", "server-2-leader", "server-3-silent"] },
        solution: [startServer(3), createNode("/lab", "three servers")],
      },
    },
    { id: "guess-lost", kind: "predict", choices },
    {
      id: "lose-one",
      kind: "break",
      baseline: readEnsemble,
      check: checkStillWrites,
      test: {
        fails: { reason: ["server-1-follower", "server-2-leader", "server-3-follower"] },
        solution: [{ stop: "8002" }, ["zk", "set", "/lab", "two are enough", "--server", all]],
      },
    },
    {
      id: "lose-two",
      kind: "break",
      baseline: readEnsembleNode,
      check: checkMajorityLost,
      reveals: "guess-lost",
      test: {
        fails: { reason: ["server-1-follower", "server-2-silent", "server-3-leader"] },
        solution: [{ stop: "8003" }],
      },
    },
    {
      id: "back",
      kind: "do",
      check: checkMajorityBack,
      test: { fails: "server-1-waits", solution: [startServer(2)] },
    },
    {
      id: "election",
      kind: "do",
      check: checkTakeover,
      test: createElectionTest("leader.ts"),
    },
    {
      id: "exercise",
      kind: "exercise",
      check: createMembersCheck("members.ts"),
      test: { fails: "exited-early", solution: [{ install: "exercise" }] },
    },
  ],
};

export const lab = withJava(inTypeScript, inJava);

/** Returns a check that runs `second` once `first` passes. The result of the prediction comes from `first`. */
function combineChecks(first: Check<FolderCheckContext>, second: Check<FolderCheckContext>): Check<FolderCheckContext> {
  return async (context) => {
    const evidence = await first(context);
    return evidence.met ? { ...evidence, ...(await second(context)) } : evidence;
  };
}
