/**
 * `npm run bench -- hosts [--baseline COMMIT] [--rounds N]` measures a word count with two workers. On SSH hosts, it
 * compares this build with an earlier commit. On one machine, it compares ZeroMQ with and without the proxy. Its
 * requirements are the same as for `npm test -- --kinds hosts`.
 */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { hostsHome, startKnownHosts } from "../../test/hosts/control-machine.ts";
import { hostUser, type SshHostMachine } from "../../test/hosts/ssh-hosts.ts";
import { readSnapshot } from "../cluster/lab.ts";
import { checkout, describeMachine, median, print } from "../kit.ts";
import { buildExecutable, exportCommit } from "../regression/baseline.ts";
import { countSentences } from "../word-count/cases.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: "string", default: "04a8fd0a" }, rounds: { type: "string", default: "5" } },
});
const warmUpMs = 7000;
const measureMs = 10_000;

interface Case {
  readonly name: string;
  readonly program: string;
  /** The indexes of the cluster's SSH hosts. Empty for a local cluster, which uses ZeroMQ without a proxy. */
  readonly hosts: readonly number[];
}

const [before, now] = [exportCommit(values.baseline), checkout].map(buildExecutable) as [string, string];
const cases: readonly Case[] = [
  { name: "two-hosts-before", program: before, hosts: [0, 1, 2] },
  { name: "two-hosts", program: now, hosts: [0, 1, 2] },
  { name: "one-host", program: now, hosts: [0, 1] },
  { name: "no-proxy", program: now, hosts: [] },
];

await using lab = await startKnownHosts();
const rates = new Map(cases.map(({ name }) => [name, [] as number[]]));
try {
  for (const [index, each] of cases.entries()) startCluster(each, 21_000 + 200 * index);
  print(describeMachine());
  for (let round = 0; round < Number(values.rounds); round++)
    for (const each of round % 2 === 0 ? cases : cases.toReversed()) rates.get(each.name)?.push(await measure(each));
} finally {
  run({ name: "no-proxy", program: now, hosts: [] }, "down", "--yes");
}
for (const [name, all] of rates) print(`${name.padEnd(36)}${median(all).toFixed(0).padStart(8)} sentences/s`);
printRatio("two-hosts", "two-hosts-before");
printRatio("one-host", "no-proxy");

function run({ name, program }: Case, command: string, ...args: string[]): string {
  const env = {
    ...process.env,
    HOME: lab.localHome,
    STORM_LAB_HOME: join(lab.localHome, name),
    STORM_LAB_CLUSTER: name,
  };
  return execFileSync(program, [command, ...args], { cwd: lab.localHome, env, encoding: "utf8" });
}

function listHosts({ hosts }: Case): SshHostMachine[] {
  return lab.hosts.filter((_, index) => hosts.includes(index));
}

function startCluster(each: Case, ports: number): void {
  const { name } = each;
  const hosts = listHosts(each).map(({ address }) => `{ host: ${address}, user: ${hostUser.name} }`);
  const where =
    hosts.length === 0 ? "supervisors: { count: 1 }" : `target: ssh\nhome: ${hostsHome}/${name}\nhosts: [${hosts}]`;
  const file = join(lab.localHome, `${name}.yaml`);
  writeFileSync(
    file,
    `name: ${name}\nports: ${ports}\nzookeeper: { servers: 1 }\ndrpc: { count: 0 }\nui: { count: 0 }\n${where}\n`,
  );
  run(each, "up", "--yes", "--file", file);
}

/** Returns the throughput in sentences per second. */
async function measure(each: Case): Promise<number> {
  const { name } = each;
  const homes = each.hosts.length === 0 ? [lab.localHome] : listHosts(each).map(({ disk }) => join(disk, hostsHome));
  const folders = homes.map((home) => join(home, name, "clusters", name));
  const submitted = run(each, "submit", join(checkout, "bench", "word-count", "topology.ts"), "--workers", "2");
  const [, id = ""] = /as (bench-word-count-\S+)/.exec(submitted) ?? [];
  await sleep(warmUpMs);
  const first = await readSnapshot(folders, id, 2);
  await sleep(measureMs);
  const last = await readSnapshot(folders, id, 2);
  run(each, "kill", "bench-word-count", "-w", "0");
  if (first === null || last === null) throw new Error(`the workers of ${name} have reported nothing`);
  return (countSentences(last.report, []) - countSentences(first.report, [])) / ((last.atMs - first.atMs) / 1000);
}

function printRatio(name: string, other: string): void {
  const ratios = (rates.get(name) ?? []).map((rate, round) => rate / (rates.get(other)?.[round] ?? Number.NaN));
  const rounds = ratios.map((ratio) => ratio.toFixed(2)).join(" ");
  print(`${`${name} / ${other}`.padEnd(36)}${median(ratios).toFixed(2).padStart(8)}  rounds: ${rounds}`);
}
