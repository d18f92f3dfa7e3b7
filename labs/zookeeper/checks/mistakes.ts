/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";
import { all, alone, createNode, sample, startCandidate, startServer } from "./actions.ts";

const whitelist = "4lw.commands.whitelist=srvr,ruok\n";
const deleteElection: Action = ["zk", "delete", "/election", "-r", "--yes", "--server", all];
const benAndCarla = [startCandidate("ben", /^ben leads/), startCandidate("carla", /^carla waits/)];
const backToAnna: readonly Action[] = [{ stop: "carla" }, deleteElection, startCandidate("anna", /^anna leads/)];

export const mistakes: Mistakes = {
  one: [
    {
      name: "misnames the file",
      actions: [{ write: "zoo.conf", text: sample }],
      fails: { reason: ["invalid-config", "SL-ZK-CONFIG-READ"], values: ["zoo.cfg"] },
      holdMs: 0,
    },
    {
      name: "does not start the server",
      actions: [{ write: "zoo.cfg", text: sample }],
      fails: "no-response",
      holdMs: 0,
    },
    {
      name: "capitalizes the znode name",
      actions: [{ write: "zoo.cfg", text: sample }, alone, createNode("/Lab", "hello")],
      fails: { reason: "missing-znode", values: ["/lab"] },
    },
  ],
  ruok: [
    {
      name: "does not restart the server",
      actions: [{ write: "zoo.cfg", text: sample + whitelist }],
      fails: /^ruok is not executed because it is not in the whitelist/,
    },
    {
      name: "restarts with a different data directory",
      actions: [{ stop: "one" }, { write: "zoo.cfg", text: sample.replaceAll("zk-data", "other") + whitelist }, alone],
      fails: { reason: "znode-lost", values: ["imok", "/lab"] },
    },
  ],
  files: [
    misconfigure("reuses the clientPort", "same-client-port", "8002/zoo.cfg", "=2182", "=2181"),
    misconfigure(
      "reuses the dataDir",
      { reason: "same-directory", values: ["dataDir"] },
      "8002/zoo.cfg",
      "8002/data",
      "8001/data",
    ),
    misconfigure(
      "reuses the dataLogDir",
      { reason: "same-directory", values: ["dataLogDir"] },
      "8002/zoo.cfg",
      "8002/log",
      "8001/log",
    ),
    misconfigure("reuses the myid", { reason: "same-myid", values: [1] }, "zk-data/8002/data/myid", "2", "1"),
    misconfigure(
      "omits a server",
      { reason: "missing-server-lines", values: [2, 3] },
      "8002/zoo.cfg",
      "server.3",
      "# server.3",
    ),
    {
      name: "leaves the first server running",
      actions: ["solution", alone],
      fails: "standalone-running",
      undo: [{ stop: "one" }],
    },
  ],
  alone: [{ name: "forgets --config", actions: [alone], fails: "server-1-standalone", undo: [{ stop: "one" }] }],
  leader: [startTwice(1, { reason: ["server-1-waits", "server-2-silent"] })],
  third: [
    startTwice(2, "server-3-silent"),
    {
      name: "misspells the znode name",
      actions: [startServer(3), createNode("/labs", "hello")],
      fails: { reason: "missing-znode", values: ["/lab"] },
    },
  ],
  "lose-one": [
    {
      name: "stops a follower instead of the leader",
      actions: [{ stop: "8001" }, ["zk", "set", "/lab", "a follower is gone", "--server", all]],
      fails: "follower-stopped",
      undo: [startServer(1)],
    },
  ],
  "lose-two": [
    {
      name: "stops both remaining servers",
      actions: [{ stop: "8001" }, { stop: "8003" }],
      fails: { reason: ["server-1-silent", "server-2-silent", "server-3-silent"] },
      undo: [startServer(1), startServer(3)],
    },
  ],
  back: [startTwice(1, { reason: ["server-1-waits", "server-2-silent", "server-3-silent"] })],
  election: [
    {
      name: "keeps the old znodes",
      actions: [{ stop: "anna" }, "solution", startCandidate("carla", /^carla waits/)],
      fails: "persistent-node",
      undo: backToAnna,
    },
    {
      name: "does not set a watch",
      actions: [
        { stop: "anna" },
        deleteElection,
        { edit: "leader.ts", from: "PERSISTENT", to: "EPHEMERAL" },
        ...benAndCarla,
        { stop: "ben" },
      ],
      fails: { reason: "first-not-leading", values: ["carla"] },
      undo: backToAnna,
    },
    {
      name: "does not stop the leader",
      actions: [{ stop: "anna" }, deleteElection, "solution", ...benAndCarla],
      fails: { reason: "no-takeover", values: ["ben"] },
      undo: [{ stop: "ben" }, ...backToAnna],
    },
  ],
  exercise: [
    editMembers("creates a persistent znode", "persistent-node", "EPHEMERAL", "PERSISTENT"),
    editMembers("does not set a watch", { reason: ["missing-watch", "after-join"] }, "group, printMembers,", "group,"),
    editMembers(
      "mistakes an existing znode for its own",
      { reason: ["after-restart", "not-recreated"] },
      "NODE_EXISTS) waitForOldNode()",
      "NODE_EXISTS) printMembers()",
    ),
    editMembers(
      "waits for an old znode that has already been deleted",
      "missed-deletion",
      "if (!stat) onChange();",
      "",
    ),
  ],
};

function editMembers(name: string, fails: ExpectedFailure, from: string, to: string): Mistake {
  return { name, actions: [{ install: "exercise" }, { edit: "members.ts", from, to }], fails };
}

function misconfigure(name: string, fails: ExpectedFailure, edit: string, from: string, to: string): Mistake {
  return { name, actions: ["solution", { edit, from, to }], fails, holdMs: 0 };
}

/** Creates the mistake of starting a server twice. The second process exits, because its ports are in use. */
function startTwice(id: number, fails: ExpectedFailure): Mistake {
  const start = ["zookeeper", "--config", `800${id}/zoo.cfg`];
  return { name: `starts server ${id} twice`, actions: [{ start, name: "twice", ready: /SL-/ }], fails };
}
