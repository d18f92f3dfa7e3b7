/** Checks every listening socket of one account from a second account. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { must } from "../../../src/platform/base/index.ts";
import { eventually, timeouts, waitForOutput } from "../../kit/index.ts";
import type { Account, SharedServer } from "./server.ts";

interface ProcessRow {
  readonly role: string;
  readonly ports: readonly number[];
  readonly isJava?: boolean;
}

/** The error code TOPIC_AUTHORIZATION_FAILED, followed by the name of the topic that probe.ts asks for. */
export const kafkaDenial = "\x00\x1d\x00\x06orders";

/** Returns `host:port` for each TCP socket on which the account listens, as the kernel lists them. */
export async function listListeners({ root }: SharedServer, { uid }: Account): Promise<string[]> {
  const rows = (await root.run("ss -Hltne")).split("\n").filter((row) => row.includes(` uid:${uid} `));
  return rows.map((row) =>
    must(row.split(/ +/)[3], "a local address")
      .replace(/^(\*|0\.0\.0\.0):/, "127.0.0.1:")
      .replace(/^\[(?:::ffff:)?(.*)\]/, "$1"),
  );
}

/**
 * Asserts that all of the owner's ports refuse the other account, and returns how many there are. A port passes if it
 * sends nothing but a refusal, and its process logs that refusal. The cluster must have Kafka, Redis, MySQL, and
 * workers in both languages.
 */
export async function assertPortsArePrivate(server: SharedServer, owner: Account, other: Account): Promise<number> {
  const { rows, targets } = await eventually(() => findListeningWorkers(server, owner), timeouts.cluster, "workers");
  const kafkaPort = rows.find(({ role }) => role === "kafka")?.ports[0];
  const args = [join(import.meta.dirname, "probe.ts"), `${other.uid}`, `${kafkaPort}`, ...targets];
  const output = await waitForOutput(server.host.startInside(process.execPath, args), timeouts.command);
  const responses = JSON.parse(output) as (string | null)[];
  for (const [index, target] of targets.entries()) {
    const response = responses[index] ?? "(the connection stayed open)";
    const refusal = getPort(target) === kafkaPort ? kafkaDenial : `"${owner.name}"`;
    assert.ok(response === "" || response.includes(refusal), `${target}: ${response}`);
  }
  const areLogged = async () => {
    const lines = await owner.run("grep -rh 'the port is private' .storm-lab/clusters || :");
    return targets.every((target) => new RegExp(`to port ${getPort(target)}\\b`).test(lines)) || undefined;
  };
  await eventually(areLogged, timeouts.reaction, `a logged refusal for each of ${targets.join(" ")}`);
  await assertUnixSocketsArePrivate(server, other);
  return targets.length;
}

/** Returns the owner's processes and listeners once workers in both languages are listening. */
async function findListeningWorkers(server: SharedServer, owner: Account) {
  const rows = JSON.parse(await owner.run("storm-lab ps -o json")) as ProcessRow[];
  const targets = await listListeners(server, owner);
  const isListening = ({ ports: [port] }: ProcessRow) => targets.some((target) => getPort(target) === port);
  const workers = rows.filter(({ role }) => role === "worker");
  const languages = new Set(workers.map(({ isJava }) => isJava === true));
  return languages.size === 2 && workers.every(isListening) ? { rows, targets } : undefined;
}

async function assertUnixSocketsArePrivate({ host }: SharedServer, other: Account): Promise<void> {
  // An abstract socket has no file, and so no permissions.
  assert.doesNotMatch(readFileSync(`/proc/${host.pid}/net/unix`, "latin1"), / @/);
  assert.equal(await other.run("find /home /tmp /var/tmp /run /dev/shm -type s -writable ! -user $USER 2>&- || :"), "");
}

function getPort(target: string): number {
  return Number(target.slice(target.lastIndexOf(":") + 1));
}
