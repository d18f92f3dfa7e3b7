/**
 * The table of losses, with both solutions of lab 16: the total is exact, or a lasting problem is shown. `test:all` has
 * test/interop/services/reverted-services.test.ts instead.
 */

import assert from "node:assert/strict";
import { cp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { dataLossError } from "../../../provision/index.ts";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { allServices, serviceTitles } from "../../../src/services/index.ts";
import { getAllCourseJars } from "../../../src/software/index.ts";
import { eventually, repositoryRoot, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { listProblems, waitForLastingErrors } from "./lasting-errors.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const sumInJava = `orders.groupBy(new Fields("city"))
  .persistentAggregate(RedisMapState.opaque(redis, hash), new Fields("cups"), new Sum(), new Fields("total"));`;
const sumInTypeScript = `orders.groupBy(["city"]).persistentAggregate(
  new trident.DatabaseMapStateFactory<number>(parts.redis, key, "opaque"), ["cups"], new trident.Sum(), ["total"]);`;
/** The topologies. Neither stores its totals in MySQL, but both are told its address, and so count as its users. */
const programs = { java: ["java", "Exact", "1"], typescript: ["typescript/exact.ts", "2"] };
const mysqlOption = ["-c", "shop.url=mysql://127.0.0.1:3306/shop"];
const names = Object.keys(programs);
/** The offset −1 stands for the end of the partition. */
const expireOrders = `import { withAdmin } from "${repositoryRoot}/test/interop/kafka/kafka-clients.ts";
const topics = [{ name: "orders", partitions: [{ partition: 0, offset: -1n }] }];
await withAdmin("127.0.0.1:9092", (admin) => admin.deleteRecords({ topics }));`;

describe("a pipeline in Java and one in TypeScript", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  const getNode1 = () => `${lab.getFolder()}/node1`;
  const send = () => lab.run(["kafka", "send", "orders", "100.txt"]);

  before(async () => {
    lab = await createServicesHome();
    await warmHome(lab.home);
    const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    await getAllCourseJars(runtime, lab.home);
    await solve("java", "java/starter", "src/main/java/org/example/Exact.java", sumInJava);
    await solve("typescript", "starter", "exact.ts", sumInTypeScript);
    await writeFile(lab.directory.join("100.txt"), "Wuhan,1\n".repeat(100));
    await lab.run(["up", "--zookeeper", "3", "--supervisors", "2", "--with", allServices.join()]);
    await send();
    await submit();
    await waitForTotal(100);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function solve(name: string, starter: string, file: string, code: string): Promise<void> {
    await cp(`${repositoryRoot}/labs/pipeline/${starter}`, lab.directory.join(name), { recursive: true });
    const path = lab.directory.join(name, file);
    const text = await readFile(path, "utf8");
    await writeFile(path, text.replace(/\/\/ Group the orders.*/, code).replaceAll('"exact"', `"${name}"`));
  }

  async function submit(): Promise<void> {
    for (const args of Object.values(programs)) await lab.run(["submit", "--no-wait", ...mysqlOption, ...args]);
  }

  async function waitForTotal(total: number): Promise<void> {
    for (const name of names) await lab.runUntilMatch(["results", name], new RegExp(`Wuhan +${total}\\b`));
  }

  /** Waits until nimbus has checked each service anew. */
  async function waitForChecks(): Promise<void> {
    const waits = allServices.map(async (service) => {
      const read = async () => Number(await lab.log(`node1/${service}/data/storm-lab.counter`));
      const first = await read();
      await eventually(async () => (await read()) > first + 1 || undefined, timeouts.cluster, `checks of ${service}`);
    });
    await Promise.all(waits);
  }

  /** Waits until both topologies have this loss of each service. */
  function waitForLoss(
    kind: Parameters<typeof dataLossError>[1],
    services: readonly (typeof allServices)[number][],
  ): Promise<void> {
    const messages = services.map((service) => dataLossError(serviceTitles[service], kind).message);
    return waitForLastingErrors(
      lab,
      names.flatMap((name) => messages.map((message) => [name, dataLossError.code, message] as const)),
    );
  }

  async function acknowledge(): Promise<void> {
    await lab.run(["status", "--exit-code"], exitCodes.noCluster);
    for (const name of names) await lab.run(["get-errors", name, "--acknowledge"]);
    await waitForChecks();
    assert.doesNotMatch(JSON.stringify(await listProblems(lab, "SL-DOCTOR-RESULTS")), /SL-SERVICE-LOSS/);
  }

  it("have exact totals and no lasting problem after a restart and a crash", async () => {
    for (const service of allServices) await lab.run(["stop", service]);
    await lab.run(["start"]);
    await waitForChecks();
    await lab.killAll();
    await lab.run(["start"]);
    await send();
    await waitForTotal(200);
    await waitForChecks();
    assert.deepEqual(await listProblems(lab, "SL-DOCTOR-RESULTS", "SL-DOCTOR-UNREAD"), []);
  });

  it("report records that have expired before they were read", async () => {
    for (const name of names) await lab.run(["kill", name, "-w", "0"]);
    const hasNoWorker = async () => (await lab.listProcesses()).every(({ topology }) => !topology) || undefined;
    await eventually(hasNoWorker, timeouts.cluster, "the workers to end");
    await send();
    await lab.runProgram([process.execPath, "--input-type=module", "--eval", expireOrders]);
    await send();
    await submit();
    await waitForTotal(300);
    await waitForLastingErrors(lab, [
      ["java", "SL-KAFKA-RESET", "orders-0"],
      ["typescript", "SL-KAFKA-OFFSET"],
    ]);
    await acknowledge();
    assert.deepEqual(await listProblems(lab, "SL-DOCTOR-RESULTS"), []);
  });

  it("report each service after node1 is reverted to a copy that was made while it ran", async () => {
    const snapshot = lab.directory.join("snapshot");
    const signalNode1 = async (signal: NodeJS.Signals) => {
      for (const { node, pid } of await lab.listProcesses()) if (node === "node1" && pid) process.kill(pid, signal);
    };
    await signalNode1("SIGSTOP");
    await lab.runProgram(["cp", "-a", getNode1(), snapshot]);
    await signalNode1("SIGCONT");
    await send();
    await waitForTotal(400);
    await waitForChecks();
    await signalNode1("SIGKILL");
    await rename(getNode1(), lab.directory.join("discarded"));
    await rename(snapshot, getNode1());
    await lab.run(["start"]);
    await waitForLoss("reverted", allServices);
  });

  it("keep the problem through a new submit, until it is acknowledged", async () => {
    await lab.run(["submit", "--no-wait", "--replace", ...mysqlOption, ...programs.java]);
    await waitForLoss("reverted", ["redis"]);
    await acknowledge();
  });

  it("report that a client has emptied Redis", async () => {
    await lab.runProgram(["redis-cli", "set", "written", "1"]);
    await waitForChecks();
    await lab.runProgram(["redis-cli", "flushall"]);
    await waitForLoss("flushed", ["redis"]);
    await acknowledge();
  });

  it("report each service whose data folder was deleted", async () => {
    for (const service of allServices) {
      await lab.run(["stop", service]);
      await rm(`${getNode1()}/${service}/data`, { recursive: true });
    }
    await lab.run(["start"]);
    await waitForLoss("wiped", allServices);
    await acknowledge();
  });
});
