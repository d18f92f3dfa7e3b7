import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { NimbusClient } from "../../../../src/storm/client/index.ts";
import type { SubmitEvent } from "../../../../src/storm/submit/index.ts";
import { findMissingStates } from "../../../../src/storm/submit/missing-state.ts";
import { reportState } from "../../../../src/storm/submit/state-notice.ts";
import { type Conf, getSqliteFilePath, MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";
import {
  findAwaitedFiles,
  formatRecoveryOptions,
  listAllSqliteFiles,
  markSqliteFileLost,
  topologyHostKey,
} from "../../../../src/storm/topology/states.ts";
import savedCounts from "../../../kit/saved-counts/topology.ts";

const file = { key: "~/words", host: "node3", topologyId: "words-1-1700000000", isLost: false };
const { description } = savedCounts(["/words.txt", "bolt", "sqlite:/a.db"]).topology;
const onNode2 = { [topologyHostKey]: "node2" };

function listChosenHosts(supervisorHosts: string[], conf: Conf, { isFresh = false, isLost = false } = {}) {
  const earlier = { files: [{ ...file, isLost }], supervisorHosts };
  const missing = findMissingStates(earlier, description, { "topology.state.provider": "sqlite", ...conf }, isFresh);
  return missing.map(({ chosenHost }) => chosenHost);
}

describe("the state of a topology's last run", () => {
  it("is available while its host has a supervisor, unless it was deleted or the user chooses another host", () => {
    assert.deepEqual(listChosenHosts(["node2", "node3"], {}), []);
    assert.deepEqual(listChosenHosts(["node2", "node3"], {}, { isLost: true }), [null]);
    assert.deepEqual(listChosenHosts(["node2", "node3"], onNode2), ["node2"]);
  });

  it("is missing while its host is unreachable, also for a fresh submit that names no other host", () => {
    assert.deepEqual(listChosenHosts(["node2"], {}), [null]);
    assert.deepEqual(listChosenHosts(["node2"], {}, { isFresh: true }), [null]);
    assert.deepEqual(listChosenHosts(["node2"], onNode2, { isFresh: true }), []);
  });

  it("does not matter to a topology that no longer uses SQLite", () => {
    assert.deepEqual(listChosenHosts(["node2"], { "topology.state.provider": "redis" }), []);
    assert.deepEqual(listChosenHosts(["node2"], { "storm-lab.state.database": "redis://host" }), []);
  });

  it("makes its topology wait for its host, as well as a later topology of that name that is bound to the host", () => {
    const count = (id: string, name: string, host?: string) =>
      findAwaitedFiles([file], { id, name, host }, ["node2"]).length;
    assert.equal(count(file.topologyId, "words"), 1);
    assert.equal(count("words-2-1700000009", "words", "node3"), 1);
    assert.equal(count("words-2-1700000009", "words"), 0);
    assert.equal(count("words-1-2-1700000009", "words-1", "node3"), 0);
  });

  it("is abandoned when the user specifies a host that has a supervisor", () => {
    assert.equal(
      formatRecoveryOptions(file, ["node2"]).fresh,
      "--replace --fresh --conf storm-lab.topology.host=node2",
    );
    assert.equal(
      formatRecoveryOptions(file, ["node2", "node3"]).restore,
      "--replace --from FILE --conf storm-lab.topology.host=node3",
    );
  });

  it("counts as lost until another topology opens a new file", async () => {
    const state = new MemoryTransactionalState();
    const node = getSqliteFilePath(file.key);
    await state.set(`${node}/host`, file.host);
    await state.set(`${node}/topology`, file.topologyId);
    assert.deepEqual(await listAllSqliteFiles(state), [file]);
    await markSqliteFileLost(state, file);
    assert.deepEqual(await listAllSqliteFiles(state), [{ ...file, isLost: true }]);
    await state.set(`${node}/topology`, "words-2-1700000009");
    assert.equal((await listAllSqliteFiles(state))[0]?.isLost, false);
  });
});

describe("a submit under the name of an earlier topology", () => {
  /** Returns the components that resume, and the hosts of the missing files. */
  async function submit(hosts: readonly string[]) {
    const conf = { "topology.state.provider": "sqlite", "storm-lab.state.earlier.components": ["lines", "count"] };
    const calls = {
      getTopologyInfoByName: async () => ({ id: "words-2-1700000009" }),
      getTopologyConf: async () => JSON.stringify(conf),
    };
    const client = { calls } as unknown as NimbusClient;
    const events: SubmitEvent[] = [];
    const missing = findMissingStates({ files: [file], supervisorHosts: hosts }, description, conf, false);
    const outcome = { start: "continued", states: [], losses: [], missing, isFresh: false, started: null } as const;
    await reportState({ client, onEvent: (event) => events.push(event) }, "words", description, outcome);
    const [event] = events;
    assert.ok(event?.type === "state");
    return [event.notice.resumed, event.notice.missing.map((each) => each.file.host)];
  }

  it("reports that it resumes only while the host of its state is available", async () => {
    assert.deepEqual(await submit(["node2", "node3"]), [["count", "lines"], []]);
    assert.deepEqual(await submit(["node2"]), [[], ["node3"]]);
  });
});
