import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { repositoryRoot, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";

describe("a lab in which the student implements a part of Storm", () => {
  it("draws the shortest failing run, and reports errors in the student's code with their lines", async () => {
    await using lab = await createClusterHome();
    const folder = `${lab.directory.path}/lab-21-acker`;
    await lab.run(["lab", "start", "acker"]);
    await lab.run(["lab", "next"]);
    const check = async () => {
      await using run = lab.start(["lab", "check"]);
      await run.assertExit(8, timeouts.cluster);
      return run.stdout;
    };
    const wrong = await check();
    const [drawn = ""] = /^\d+ of \d+ runs failed.*^Diagram: .*?$/ms.exec(wrong) ?? assert.fail(wrong);
    assert.ok((await readFile(`${repositoryRoot}/docs/labs.md`, "utf8")).includes(drawn), drawn);
    assert.match(await readFile(`${folder}/failing-run.zh.svg`, "utf8"), /违反：ack 就表示处理完了/);
    const [, command = ""] = /Step through it: storm-lab (.*)/.exec(drawn) ?? [];
    assert.match(await lab.run(command.split(" ")), /init s1, xor 23\n +ledger = \{ s1: \{ xor: 23, spout: 1 \} \}/);

    const checkWithLines = async (...lines: string[]) => {
      await writeFile(`${folder}/acker.js`, lines.join("\n"));
      return (await check()).replaceAll(/\s+/g, " ");
    };
    const head = "export function acker(ledger, message) {";
    assert.match(
      await checkWithLines(head, "", "for (;;);", "}"),
      /Your code is stuck in an infinite loop in acker\.js, line 3\./,
    );
    assert.match(
      await checkWithLines(head, "console.log(message.kind);", "message.no.such;", "}"),
      /printed: init .* Your code threw an exception in acker\.js, line 3: TypeError/,
    );
    assert.match(await checkWithLines(head, "if (", "}"), /seen acker\.js:3 has a syntax error/);
    assert.equal(existsSync(`${folder}/failing-run.svg`), false);
    await lab.run(command.split(" "), 2);
    assert.match(
      await checkWithLines(
        head,
        "if ((acker.calls = (acker.calls ?? 0) + 1) > 50) throw new Error();",
        "ledger.clear();",
        "}",
      ),
      /different result the second time/,
    );
    assert.match(
      await checkWithLines("const seen = [];", head, "}"),
      /Variable seen \(acker\.js:1\) is declared outside/,
    );
    assert.match(
      await checkWithLines(head, "globalThis.seen ??= [];", "}"),
      /Variable globalThis\.seen is declared outside/,
    );
  });
});
