/** Tests the parts of the Java labs that need no JVM: their texts, and how the checks parse worker logs. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import {
  type LabCluster,
  readInstalledFiles,
  readLabFiles,
  readLabTexts,
} from "../../../src/teaching/lab-engine/index.ts";
import { assertEvery, repositoryRoot } from "../../kit/index.ts";
import { builtInLabs } from "../../kit/labs.ts";

const root = `${repositoryRoot}/labs`;
const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
const getJavaLab = (id: string) => must(builtInLabs.find((lab) => lab.id === id)?.java, `${id} in Java`);

const javaLabs = builtInLabs.flatMap(({ java }) => java ?? []);

describe("the labs in Java", () => {
  it("count the same text in lab 2 as TypeScript does", async () => {
    const files = await readLabFiles(runtime, getJavaLab("word-count"), "starter");
    const text = await runtime.fs.readFile(`${root}/word-count/text/sample.txt`);
    assert.deepEqual(files.get("src/main/resources/sample.txt"), text);
  });

  it("match the list in docs/labs.md", () => {
    assert.deepEqual(
      javaLabs.map(({ number }) => number),
      [1, 2, 3, 4, 5, 6, 7, 10, 12, 13, 14, 15, 16, 17, 18],
    );
  });

  for (const lab of javaLabs)
    it(`${lab.id} names only classes that the student has, and neither TypeScript nor Maven`, async () => {
      const files = [...(await readLabFiles(runtime, lab, "starter")).keys()];
      assert.ok(files.includes("pom.xml"));
      // The student creates the classes of an exercise.
      for (const action of lab.steps.flatMap(({ test }) => test?.solution ?? []))
        if (typeof action !== "string" && "install" in action)
          files.push(...(await readInstalledFiles(runtime, lab, action)).keys());
      for (const { about, steps } of Object.values(await readLabTexts(runtime, lab))) {
        const text = JSON.stringify([about, ...steps]);
        assert.deepEqual(text.match(/[\w-]+\.ts\b|TypeScript|mvn |this\.collector|<!--|\{\{/g), null);
        const named = [...text.matchAll(/([\w-]+)\.java\b|storm-lab \w+ \. ([A-Z]\w+)/g)].map(
          ([, file, main]) => file ?? main,
        );
        assertEvery(named, (name) => files.includes(`src/main/java/org/example/${name}.java`));
      }
    });

  it("all have an identical Store.java", async () => {
    const copies = await Promise.all(javaLabs.map((lab) => readLabFiles(runtime, lab, "starter")));
    const stores = copies.flatMap((files) => files.get("src/main/java/org/example/Store.java")?.join() ?? []);
    assert.equal(new Set(stores).size, 1);
  });
});

describe("the checks of a word count in Java", () => {
  function check(step: string, log: string, { executors = 1, silentSecs = 0 } = {}) {
    const silent = silentSecs === 0 ? [] : [{ id: "[4-4]", emitted: 0, uptimeSeconds: silentSecs }];
    const outputStats = [{ stream: "default", emitted: 8 }];
    const cluster = {
      isJava: async () => true,
      findTopology: async () => ({
        id: "wordcount2-1",
        workers: [{ host: "node2", port: 6700 }],
        spouts: [{ spoutId: "lines" }],
      }),
      readWorkerLogs: async () => [{ slot: "node2:6700", text: log }],
      ui: {
        getComponent: async () => ({ executors, outputStats, executorStats: [{ emitted: 8 }, ...silent] }),
      },
    } as unknown as LabCluster;
    const found = must(getJavaLab("word-count").steps.find(({ id }) => id === step)?.check, "a check");
    return found({ runtime, cluster, folder: `${root}/word-count/text`, labFolder: "/lab", baselines: new Map() });
  }
  const printed = "task 7: {the=1}\ntask 8: {the=9}\ntask 7: {the=40, 千=10}\n";

  it("sum the last counts of each task, and wait for all spout tasks", async () => {
    assert.equal((await check("once", printed)).met, true);
    assert.equal((await check("once", printed, { executors: 2 })).met, false);
  });

  it("do not mistake a spout that starts slowly for one that has nothing to read", async () => {
    const launched = `2027-01-01 07:00:00.000 o.a.s.d.w.Worker main [INFO] Launching worker for w\n${printed}`;
    const activated = `${launched}2027-01-01 07:01:00.000 o.a.s.e.s.SpoutExecutor [INFO] Activating spout lines:[4]`;
    const isMet = async (log: string, silentSecs: number) =>
      (await check("once", log, { executors: 2, silentSecs })).met;
    assert.deepEqual(
      [await isMet(launched, 100), await isMet(activated, 70), await isMet(activated, 100)],
      [false, false, true],
    );
  });
});

describe("the killed workers of the DRPC lab in Java", () => {
  it("passes only when a new worker has answered", async () => {
    const check = must(getJavaLab("drpc").steps.find(({ id }) => id === "kill")?.check, "a check");
    const ask = async (pids: readonly number[], answer: string | null) => {
      const cluster = {
        findTopology: async () => ({}),
        listWorkers: async () => pids.map((pid) => ({ pid, node: "node2" })),
        fetchDrpcCounts: async () => ({ late: 0, failed: 0, executed: 4, answered: 0, waiting: 0 }),
        call: async () => answer,
      } as unknown as LabCluster;
      const baselines = new Map([["kill", { pids: ["1 (node2)"], late: 0, failed: 0, lost: 0 }]]);
      const { met, isUnfinished } = await check({ runtime, cluster, folder: root, labFolder: "/lab", baselines });
      return isUnfinished === true ? "unfinished" : met;
    };
    assert.deepEqual(
      [await ask([1], "8340"), await ask([], null), await ask([2], null), await ask([2], "8340")],
      [false, "unfinished", "unfinished", true],
    );
  });
});

it("the Python lab hands out storm-lab's own storm.py", async () => {
  const read = (path: string) => runtime.fs.readFile(`${root}/${path}`);
  assert.deepEqual(await read("python/starter/resources/storm.py"), await read("../src/storm/multilang/storm.py"));
});
