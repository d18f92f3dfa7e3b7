/** Follows "Homework" of docs/class.md: sets a task, hands it out, and marks submissions, some of them broken. */
import assert from "node:assert/strict";
import { appendFile, cp, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { createTemporaryDirectory, findFreePort, repositoryRoot, startStormLab, timeouts } from "../kit/index.ts";
import { assertEveryStageHolds } from "./verified-lab.ts";

const folder = await createTemporaryDirectory();
after(() => folder[Symbol.asyncDispose]());

function startAs(who: string, ...args: string[]) {
  const env = {
    STORM_LAB_HOME: folder.join(`${who}-home`),
    STORM_LAB_PIN: "246810",
    STORM_LAB_LANG: "en",
    STORM_LAB_CLUSTER: undefined,
  };
  // A grade that is killed leaves its temporary folder.
  return startStormLab(args, { cwd: folder.path, env: { ...env, TMPDIR: folder.path, TEMP: folder.path } });
}

async function runAs(who: string, args: readonly string[], exitCode = 0): Promise<string> {
  await using command = startAs(who, ...args);
  await command.assertExit(exitCode, timeouts.job);
  return `${command.stdout}${command.stderr}`;
}

const read = (path: string) => readFile(folder.join(path), "utf8");

describe("homework", () => {
  before(async () => {
    await runAs("teacher", ["new", "lab", "orders"]);
    await appendFile(folder.join("orders/lab.yaml"), "seeds: 2\n");
  });

  it("is proven as new lab writes it", async () => {
    assertEveryStageHolds(await runAs("teacher", ["lab", "verify", "orders"]));
  });

  it("is refused with a warning if check cannot tell for its solution", async () => {
    await cp(folder.join("orders"), folder.join("chance"), { recursive: true });
    await writeFile(
      folder.join("chance/solution/topology.ts"),
      (await read("orders/solution/topology.ts")).replace("+ amount", "+ amount * Math.random()"),
    );
    assert.match(await runAs("teacher", ["lab", "verify", "chance"], 8), /cannot tell whether your own solution/);
  });

  it("warns about running totals without a key, and gives students the inferred key", async () => {
    await cp(folder.join("orders"), folder.join("keyless"), { recursive: true });
    const yaml = (await read("orders/lab.yaml")).replace("key: 1\n", "").replace("id: orders", "id: keyless");
    await writeFile(folder.join("keyless/lab.yaml"), yaml);
    assert.match(await runAs("author", ["lab", "verify", "keyless"]), /depend\s+on\s+timing.*"key:\s+1"/s);
    await runAs("author", ["lab", "export", "keyless"]);
    await runAs("chen", ["lab", "start", "keyless.zip", "--folder", "chen"]);
    await cp(folder.join("orders/solution/topology.ts"), folder.join("chen/topology.ts"));
    await runAs("chen", ["lab", "check"]);
  });

  it("may have its checks in code, as docs/labs.md shows it", async () => {
    const [, code = ""] = /```ts\n(.*?)```/s.exec(await readFile(`${repositoryRoot}/docs/labs.md`, "utf8")) ?? [];
    await mkdir(folder.join("notes"));
    await writeFile(folder.join("notes/lab.ts"), `import { pause } from "storm-lab/lab";\nvoid pause;\n${code}`);
    await writeFile(folder.join("notes/zh.md"), "# 笔记\n\n- 写笔记\n\n## write: 写\n\n写 notes.txt。\n");
    assertEveryStageHolds(await runAs("teacher", ["lab", "verify", "notes"]));
    await runAs("teacher", ["lab", "export", "notes"]);
    assert.match(await runAs("ben", ["lab", "start", "notes.zip", "--folder", "ben"]), /Lab 101: 笔记/);
  });

  it("reaches a student only after they agree, is checked without the solution, and shows on the board", async () => {
    const address = ["--address", "127.0.0.1", "--port", String(await findFreePort())];
    await using serve = startAs("teacher", "class", "serve", "--lab", "orders", ...address, "-o", "json");
    const [, code = "", fingerprint = ""] = await serve.waitForLine(
      /"word":"([^"]+)".*"fingerprint":"([^"]+)"/,
      timeouts.job,
    );
    assert.match(
      await runAs("anna", ["class", "join", code, "--number", "7", "--name", "anna", "--yes"]),
      new RegExp(`${fingerprint}\nTo accept it later`),
    );
    await runAs("anna", ["class", "fetch"], 2);
    assert.doesNotMatch((await readdir(folder.join("anna-home"), { recursive: true })).join(), /lab\.yaml/);
    await runAs("anna", ["class", "fetch", "--yes"]);
    assert.doesNotMatch(
      (await readdir(folder.join("anna-home"), { recursive: true })).join(),
      /solution|hidden|tuesday/,
    );
    await runAs("anna", ["lab", "start", "101", "--folder", "anna"]);
    assert.match(await read("anna/.types/storm-lab/index.d.ts"), /\bTopologyBuilder\b/);
    assert.match(await read("anna/tsconfig.json"), /\.types/);
    assert.doesNotMatch(await runAs("anna", ["lab", "reset", "lab"]), /before-reset/);
    assert.match(await runAs("anna", ["lab", "check"], 8), /but\s+\["emil",319\]\s+is\s+right/);
    assert.match(await runAs("anna", ["lab", "solution", "--anyway"], 2), /without a solution/);
    await cp(folder.join("orders/solution/topology.ts"), folder.join("anna/topology.ts"));
    await runAs("anna", ["lab", "next"]);
    await runAs("anna", ["class", "leave"]);
    const board = JSON.parse(await runAs("teacher", ["class", "board", "-o", "json"]));
    assert.deepEqual([board.lab, board.students[0].step], ["orders", "replay"]);
  });

  it("is graded straight from the class, and the mark appears in the class's table", async () => {
    const grade = ["grade", "orders", "--no-sandbox", "--to", "class-grades"];
    await runAs("teacher", [...grade, "--until", "2020-01-01"], 2);
    await runAs("teacher", grade);
    assert.match(await runAs("teacher", ["class", "export"]), /lab101_mark_of_(\d+)\r?\n7,anna,.*,\1\r?\n$/);
  });

  it("is graded on hidden inputs; a broken submission costs its own row, and an interruption nothing", async () => {
    const solution = await read("orders/solution/topology.ts");
    const submissions = {
      // A counter for debugging is not part of the result.
      "a-right": solution.replace(
        "class ParseBolt extends BaseBasicBolt {\n  override execute(tuple: Tuple, collector: BasicOutputCollector): void {",
        `class ParseBolt extends BaseBasicBolt {
          cents = 0;
          prepare(_conf, context) { context.publish("seen", () => this.cents); }
          execute(tuple, collector) { this.cents += tuple.getString(0).length;`,
      ),
      "b-visible-only": solution.replace("+ amount", "+ Math.min(amount, 300)"),
      "c-no-replay": solution.replace("this.waiting.push(index);", ""),
      "d-syntax": `${solution}\n}`,
      "e-memory": `const kept = [];\nfor (;;) kept.push(Buffer.alloc(1e8, 1));\n${solution}`,
    };
    assert.match(submissions["a-right"], /"seen"/);
    await mkdir(folder.join("submissions"));
    for (const [name, code] of Object.entries(submissions))
      await writeFile(folder.join(`submissions/${name}.ts`), code);
    await writeFile(folder.join("submissions/f-damaged.zip"), "text");
    // test/contract has the sandbox, which not every system allows.
    const grade = [
      "grade",
      "orders",
      "submissions",
      "--no-sandbox",
      "--jobs",
      "1",
      "--memory",
      "1000",
      "--timeout",
      "3000",
    ];
    await using first = startAs("teacher", ...grade);
    await first.waitForLine(/^1\/6 /, timeouts.job);
    await first.kill();
    const second = await runAs("teacher", grade);
    assert.doesNotMatch(second, /a-right/);
    const rows = (await read("grades/grades.csv")).trim().split("\r\n").slice(1);
    assert.deepEqual(
      rows.map((row) => row.split(",").slice(0, 3).join(" ")),
      [
        "a-right passed 10",
        "b-visible-only partial 4",
        "c-no-replay partial 6",
        "d-syntax error 0",
        "e-memory memory 0",
        "f-damaged unreadable ",
      ],
    );
    assert.match(await read("grades/students/c-no-replay.html"), /<svg /);
    assert.match(await read("grades/students/d-syntax.html"), /SL-TOPOLOGY-PARSE topology\.ts/);
    await writeFile(folder.join("submissions/d-syntax.ts"), solution);
    await writeFile(folder.join("class.csv"), "number,name\n07,Zoe\n08,A Right\n");
    assert.match(
      await runAs("teacher", [...grade, "--roster", "class.csv"]),
      /4 have their grade.*d-syntax +10\/10.*1 +no-replay +c-no-replay/s,
    );
    assert.match(
      await read("grades/grades.csv"),
      /\n07,Zoe,missing,,.*\r\n08,A Right,passed,10,.*\r\n,b-visible-only,/,
    );
    await appendFile(folder.join("orders/solution/topology.ts"), "}");
    assert.match(await runAs("teacher", grade, 8), /SL-GRADE-SOLUTION/);
  });
});
