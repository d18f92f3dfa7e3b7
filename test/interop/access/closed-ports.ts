/** Shared checks for clusters on hosts and in containers: every listening socket rejects unauthorized clients. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { eventually, type RunningProcess, repositoryRoot, timeouts, waitForOutput } from "../../kit/index.ts";

export interface ClosedCluster {
  /** Runs storm-lab as the owner, and returns its output. */
  run(...args: string[]): Promise<string>;
  /** Runs a program on a machine that has an address outside the allow list. */
  startOutside(program: string, args: readonly string[]): RunningProcess;
}

interface Row {
  readonly node: string;
  readonly role: string;
  readonly ports: readonly number[];
  readonly isJava?: boolean;
}

export interface OpenSocket {
  readonly node: string;
  readonly port: number;
  readonly isIpv6: boolean;
  readonly isJava: boolean;
}

const nodes = ["node1", "node2", "node3"];
const sshPort = 22;
/** The access daemon asks for the cluster's key instead of applying the allow list. */
const accessPort = 6629;

/** Submits a topology in TypeScript with two workers, which answers DRPC. */
export async function startDrpcTopology({ run }: ClosedCluster): Promise<void> {
  await run("submit", join(repositoryRoot, "labs/drpc/solution/exclamation.ts"), "exclamation", "2");
}

/**
 * Waits until `workerCount` workers listen. Then returns every socket on the three nodes that another machine can
 * reach, as their kernels list them.
 */
export function listOpenSockets({ run }: ClosedCluster, workerCount: number): Promise<OpenSocket[]> {
  const list = async (): Promise<OpenSocket[] | undefined> => {
    const workers = (JSON.parse(await run("ps", "-o", "json")) as Row[]).filter(({ role }) => role === "worker");
    const isOn = (row: Row, node: string, port: number) => row.node === node && row.ports.includes(port);
    const tables = await Promise.all(nodes.map((node) => run("ssh", node, "cat /proc/net/tcp /proc/net/tcp6")));
    const sockets = nodes.flatMap((node, index) =>
      [...(tables[index] ?? "").matchAll(/^ *\d+: (\w+):(\w{4}) \w+:\w{4} 0A/gm)].flatMap(
        ([, address = "", hex = ""]) => {
          const port = Number.parseInt(hex, 16);
          const isLoopback = /^(?:0{16}FFFF0000)?\w{6}7F$|^0{24}01000000$/.test(address);
          const isJava = workers.some((row) => row.isJava === true && isOn(row, node, port));
          return isLoopback || port === sshPort ? [] : [{ node, port, isIpv6: /^0{32}$/.test(address), isJava }];
        },
      ),
    );
    const areListening = workers.every((row) => sockets.some(({ node, port }) => isOn(row, node, port)));
    return areListening && workers.length === workerCount ? sockets : undefined;
  };
  return eventually(list, timeouts.largeCluster, "all workers to listen");
}

/** The ports whose protocols can report a rejection reason, with the service named in it (null for none). */
const explained = new Map<number, string | null>([
  [2181, "zookeeper"],
  [6627, "nimbus"],
  [6628, "supervisor"],
  [3772, "drpc"],
  [3773, null],
  [3774, "drpc"],
  [8080, "ui"],
  [8000, "logs"],
  ...[7001, 7002, 7003, 7010, 7020].map((port) => [port, "metrics"] as const),
]);

/** Asserts that each socket sends at most a rejection reason and closes, and that the doctor lists each rejection. */
export async function assertRefused(
  cluster: ClosedCluster,
  sockets: readonly OpenSocket[],
  stranger: string,
  getAddress: (node: string) => string,
): Promise<void> {
  const targets = sockets.map(({ node, port, isJava }) => `${getAddress(node)} ${port}${isJava ? " java" : ""}`);
  const program = [join(repositoryRoot, "test", "hosts", "stranger.ts"), stranger, ...targets];
  const answers = JSON.parse(
    await waitForOutput(cluster.startOutside(process.execPath, program), timeouts.command),
  ) as unknown[];
  assert.ok(sockets.length >= explained.size, `only ${targets}`);
  for (const [index, { port }] of sockets.entries()) {
    const answer = answers[index];
    const service = explained.get(port);
    const command = `storm-lab allow ${stranger}${service === null ? "" : ` --service ${service}`} --cluster three`;
    if (port === accessPort) assert.match(String(answer), /^storm-lab-access [0-9a-f]{32}\n$/, targets[index]);
    else if (service === undefined) assert.equal(answer, "", targets[index]);
    else assert.ok(String(answer).includes(command), `${targets[index]}: ${answer}`);
  }
  const isListed = async () => {
    const lines = (await cluster.run("doctor"))
      .split("\n")
      .filter((line) => problemPattern("SL-DOCTOR-REFUSED", { address: stranger }).test(line));
    const has = ({ node, port }: OpenSocket) =>
      lines.some((line) => line.includes(node) && new RegExp(` ${port}\\b`).test(line));
    return sockets.filter(({ port }) => port !== accessPort).every(has) || undefined;
  };
  await eventually(isListed, timeouts.largeCluster, "the doctor to list every port");
}
