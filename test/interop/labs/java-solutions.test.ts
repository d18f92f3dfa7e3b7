/** Runs the Java solutions that need more than Storm on Apache's programs. engines/solution-cases.ts has the others. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { type ApacheEnsemble, startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import {
  createTemporaryDirectory,
  isSoak,
  type RunningProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";
import { createServicesHome } from "../services/services-home.ts";
import { linkStorm, shareStorm } from "../shared-storm.ts";
import { shareZooKeeper } from "../shared-zookeeper.ts";
import { installLibraries, javaLabs, readSolution, writeFiles } from "./java-labs.ts";
import { javaSolutions, testedAlone } from "./java-solution-table.ts";
import { assertEventuallyEqual } from "./run-java-solution.ts";

const plan = `engine: apache-storm
exposeApache: true
zookeeper: { engine: apache, servers: 1 }
supervisors: { count: 1, slots: 8 }
ui: { count: 0 }
${quickJava}`;
const mondayCups = { Beijing: 37, Chengdu: 32, Harbin: 25, Shanghai: 51, Wuhan: 38 };

describe("the table of the Java solutions", () => {
  it("lists every Java lab", () => {
    const named = [...javaSolutions.map(({ lab }) => lab), ...Object.keys(testedAlone)];
    assert.deepEqual(new Set(named), new Set(javaLabs.map(({ id }) => id)));
  });
});

// `lab verify` runs these labs on storm-lab's own daemons, and the engine contract covers Apache's.
if (isSoak)
  describe("the Java solution of the pipeline lab on Apache Storm", { skip: interopSkipped }, () => {
    it("counts Monday's cups from Kafka into Redis, with bolts and with Trident", async () => {
      await using lab = await createServicesHome();
      await shareStorm(lab.home);
      await shareZooKeeper(lab.home);
      await installLibraries(lab.home);
      await writeFiles(await readSolution("pipeline"), lab.directory.join("lab"));
      // Apache's workers do not redirect connections, so the services need the ports that the lab's code names.
      await writeFile(lab.directory.join("plan.yaml"), `servicePorts: { kafka: 9092, redis: 6379 }\n${plan}`);
      const run = (...args: string[]) => waitForOutput(lab.start(args), timeouts.job);
      const output = await run("up", "--file", "plan.yaml", "--ports", "free", "--with", "kafka,redis");
      const redisPort = /Redis +127\.0\.0\.1:(\d+)/.exec(output)?.[1] ?? "";
      await run("kafka", "send", "orders", "lab/monday.txt");
      for (const program of ["Sales", "Exact"]) await run("submit", "lab", program, "1");
      for (const key of ["sales-1", "exact-1"]) {
        const read = async () => {
          const values = await lab.runProgram(["redis-cli", "-p", redisPort, "hmget", key, ...Object.keys(mondayCups)]);
          // A value of Trident's state is `[txid,total,previous]`.
          return values
            .trim()
            .replace(/\[\d+,(\d+),.*/g, "$1")
            .split("\n")
            .map(Number);
        };
        await assertEventuallyEqual(read, Object.values(mondayCups));
      }
    });
  });

if (isSoak)
  describe("a Java solution on Apache ZooKeeper", { skip: interopSkipped }, () => {
    let server: ApacheEnsemble;
    let directory: TemporaryDirectory;
    before(async () => {
      server = await startApacheZooKeeper({ config: ["maxSessionTimeout=10000"] });
      directory = await createTemporaryDirectory();
      await linkStorm(directory.join("home"));
      await installLibraries(directory.join("home"));
    });
    after(() => Promise.all([server, directory].map((part) => part?.[Symbol.asyncDispose]())));

    /** Only the address of the servers is changed, since the labs' own ports must stay free on this machine. */
    async function install(lab: string, className: string): Promise<(...args: string[]) => RunningProcess> {
      const cwd = directory.join(`lab-${lab}`);
      await writeFiles(await readSolution(lab), cwd);
      const source = `${cwd}/src/main/java/org/example/${className}.java`;
      await writeFile(source, (await readFile(source, "utf8")).replace(/127\.0\.0\.1:2181[^"]*/, server.connectString));
      return (...args) =>
        startStormLab(["run", ".", ...args], { cwd, env: { STORM_LAB_HOME: directory.join("home") } });
    }

    it("lab 7: the second candidate leads when the first has ended", async () => {
      const start = await install("zookeeper", "Leader");
      await using anna = start("Leader", "anna");
      await anna.waitForLine(/^anna leads$/, timeouts.cluster);
      await using ben = start("Leader", "ben");
      await ben.waitForLine(/^ben waits for candidate-0+$/, timeouts.cluster);
      anna.signal("SIGINT");
      await ben.waitForLine(/^ben leads$/, timeouts.command);
      ben.signal("SIGINT");
      await Promise.all([anna, ben].map((candidate) => candidate.exit(timeouts.reaction)));
    });

    it("the lock lab: sellers with the student's lock and with Curator's sell no ticket twice", async () => {
      const start = await install("lock", "Seller");
      assert.match(await waitForOutput(start("Shop", "mixed"), timeouts.cluster), /: 20, stock \S+: 0$/m);
    });
  });
