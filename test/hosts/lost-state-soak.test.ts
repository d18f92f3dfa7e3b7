/**
 * Checks that commands report which states are lost with a host or its processes, and that the suggested commands work.
 * `test:all` has test/e2e/state-loss.test.ts instead.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { findProblem, type ReportedStatus, readLosses, readStatus, waitForStatus } from "../e2e/cluster-reports.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import {
  changeProgram,
  type NamedHosts,
  preinstallProgram,
  startNamedHosts,
  startStormLab,
} from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { CountedFile, statefulTopology } from "./second-day/counted-file.ts";
import { fewDaemons } from "./services-contract.ts";

const names = ["anew", "restored"] as const;
type Name = (typeof names)[number];

describe("a state that is about to be lost", { skip: hostsSkipped }, () => {
  let lab: NamedHosts;
  const files = new Map<Name, CountedFile>();
  const run = (...args: string[]) => waitForOutput(startStormLab(lab, ...args), timeouts.largeCluster);
  const getPaths = (name: Name) => [join(lab.shared, `${name}.txt`), join(lab.shared, `${name}-totals`)] as const;
  const getProgram = (name: Name) => [statefulTopology, ...getPaths(name)];
  const getSavepoint = () => join(lab.shared, "restored.savepoint");

  /** Returns all that the command prints, whatever its exit code. */
  async function readOutput(...args: string[]): Promise<string> {
    await using child = startStormLab(lab, ...args);
    await child.exit(timeouts.largeCluster);
    return child.stdout + child.stderr;
  }

  function waitForMatch(command: string, pattern: RegExp): Promise<string> {
    const look = async () => {
      const output = await readOutput(command);
      return pattern.test(output) ? output : undefined;
    };
    return eventually(look, timeouts.cluster, `${command} with ${pattern}`);
  }

  async function assertCountsMore(name: Name): Promise<void> {
    const file = must(files.get(name), name);
    file.forgetTotals();
    file.append(50);
    await eventually(() => file.compare().missing === 0 || undefined, timeouts.cluster, `the totals of ${name}`);
    assert.equal(file.compare().surplus, 0);
  }

  /** Returns the arguments of the printed command, with the user's files in place of the placeholders. */
  function findHint(output: string, name: Name, option: string): string[] {
    const pattern = new RegExp(
      `storm-lab (submit TOPOLOGY\\.ts --name ${name} [^\`]*${option} [^\`]*?--conf [^\\s\`]+)`,
    );
    const [, command] = pattern.exec(output) ?? assert.fail(output);
    const values: Record<string, string[]> = { "TOPOLOGY.ts": getProgram(name), FILE: [getSavepoint()] };
    return must(command, "a hint")
      .split(" ")
      .flatMap((word) => values[word] ?? word);
  }

  before(async () => {
    lab = await startNamedHosts({}, `pace: classroom\n${fewDaemons}`);
    await preinstallProgram(lab);
    await run("up", "--yes");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("is listed in the migration plan if it is in memory on a host that is upgraded first", async () => {
    const conf = [
      "-c",
      "storm-lab.topology.host=node2",
      "-c",
      "topology.workers=1",
      "-c",
      "topology.state.provider=memory",
    ];
    const totals = join(lab.shared, "volatile-totals");
    const file = new CountedFile(join(lab.shared, "volatile.txt"), totals);
    file.append(1);
    await run("submit", "--name", "volatile", ...conf, statefulTopology, join(lab.shared, "volatile.txt"), totals);
    const listLost = async () =>
      (await readLosses(run, "migrate", "apache-storm")).map(({ kind, topology }) => `${kind} ${topology}`);
    assert.deepEqual(await listLost(), []);
    await changeProgram(must(lab.hosts[1], "node2").disk);
    assert.deepEqual(await listLost(), ["memory volatile"]);
    await run("kill", "volatile", "-w", "0");
  });

  it("is reported by status, doctor and submit when its host has died, with hints to start over or restore a savepoint", async () => {
    for (const name of names) {
      files.set(name, new CountedFile(...getPaths(name)));
      const conf = ["-c", "storm-lab.topology.host=node3", "-c", "topology.workers=1"];
      await run("submit", "--name", name, ...conf, ...getProgram(name));
      await assertCountsMore(name);
    }
    await run("savepoint", "restored", "--to", getSavepoint());
    await assertCountsMore("restored");
    await must(lab.hosts[2], "node3").powerOff();
    const isUnreachable = (report: ReportedStatus, name: Name) =>
      findProblem(report, "SL-DOCTOR-STATE-UNREACHABLE", name);
    await waitForStatus(run, (report) => names.every((name) => isUnreachable(report, name)));
    const status = await readOutput("status");
    const doctor = await waitForMatch("doctor", /SL-DOCTOR-STATE-UNREACHABLE/);
    const submit = await readOutput("submit", "--replace", "--name", "anew", ...getProgram("anew"));
    assert.match(submit, /anew\W(?=.*\.db\b)(?=.*\bnode3\b)/);
    assert.doesNotMatch(submit, /--replace --fresh\W*$/m, "it doesn't promise to resume");
    const fresh = findHint(status, "anew", "--fresh");
    assert.ok(submit.includes(fresh.slice(-4).join(" ")), submit);

    await run(...fresh);
    await assertCountsMore("anew");
    await run(...findHint(doctor, "restored", "--from"));
    await assertCountsMore("restored");
    const { problems } = await readStatus(run);
    assert.doesNotMatch(problems.map(({ code }) => code).join(), /STATE-|WORKER-SILENT|TOPOLOGY-HOST|SLOTS|RESULTS/);
  });
});
