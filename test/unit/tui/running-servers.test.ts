/** Tests how the wizard detects the user's servers on hosts, and edits the servers in an existing file. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { type Host, parseClusterFile } from "../../../provision/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { defaultAnswers } from "../../../src/tui/wizard/answers.ts";
import { createDraft, getWizardTranslator } from "../../../src/tui/wizard/index.ts";
import { findRunningServers, offerServers } from "../../../src/tui/wizard/running-servers.ts";

function createHost(...addresses: string[]): Host {
  const stdout = addresses
    .map((address, at) => `${at}: ${address} 00000000:0000 0A 00000000:00000000 00:0 0 0 0 1`)
    .join("\n");
  return { run: async () => ({ stdout }) } as unknown as Host;
}

it("the wizard offers a host's server, unless it listens on loopback or belongs to the cluster", async () => {
  const hosts = [
    createHost("0100007F:18EB", `${"0".repeat(24)}01000000:18EB`, "00000000:0CEA"),
    createHost(`${"0".repeat(32)}:2384`),
  ];
  const answers = { ...defaultAnswers, target: "ssh", hosts: "hadoop1,hadoop2" } as const;
  assert.deepEqual(await findRunningServers({} as Runtime, hosts, answers, ["mysql"]), [
    { name: "kafka", address: "hadoop2:9092" },
  ]);
});

it("a server in the file can be kept, removed, or given a password, which is requested again if it is wrong", async () => {
  const server = { name: "mysql", address: "node1:3306", user: "mei", password: "old" } as const;
  const text = `services: [${JSON.stringify(server)}]`;
  const draft = createDraft(text, await parseClusterFile(text, null), "cluster.yaml");
  const edit = async (...replies: string[]) => {
    const reply = async () => replies.shift() ?? assert.fail("one question too many");
    const prompt = { choose: reply, askSecret: reply };
    const t = getWizardTranslator("en", false);
    const answers = await offerServers(prompt, [server], draft.start, t, async ({ password }) => password !== "right");
    assert.ok(answers);
    return (await parseClusterFile(draft.toFileText(answers), null)).services;
  };
  assert.deepEqual(await edit("unchanged"), [server]);
  assert.deepEqual(await edit("remove"), []);
  assert.deepEqual(await edit("use", "wrong", "again", "right"), [{ ...server, password: "right" }]);
  assert.deepEqual(await edit("use", "wrong", "keep"), [{ ...server, password: "wrong" }]);
});
