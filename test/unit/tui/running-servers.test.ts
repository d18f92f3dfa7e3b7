/** The wizard finds the user's servers on hosts. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { Host } from "../../../provision/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { defaultAnswers } from "../../../src/tui/wizard/answers.ts";
import { findRunningServers } from "../../../src/tui/wizard/running-servers.ts";

function createHost(...addresses: string[]): Host {
  const stdout = addresses.map((address, at) => `${at}: ${address} 00000000:0000 0A 00000000:00000000`).join("\n");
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
