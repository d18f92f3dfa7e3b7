import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { repositoryRoot, testLanguage, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";

describe("a lab in which the student implements a part of Storm", () => {
  it("draws the shortest failing run, and reports errors in the student's code with their lines", async () => {
    await using lab = await createClusterHome();
    const folder = `${lab.directory.path}/lab-21-acker`;
    await lab.run(["lab", "start", "acker"]);
    await lab.run(["lab", "next"]);
    const check = async (...options: string[]) => {
      await using run = lab.start(["lab", "check", ...options]);
      await run.assertExit(8, timeouts.cluster);
      return run.stdout;
    };
    // The manual shows this run in English.
    const wrong = await check("--lang", "en");
    const [drawn = ""] = /^\d+ [^\n]* \d+ .*?failing-run\.svg.*?$/ms.exec(wrong) ?? assert.fail(wrong);
    assert.ok((await readFile(`${repositoryRoot}/docs/labs.md`, "utf8")).includes(drawn), drawn);
    assert.match(await readFile(`${folder}/failing-run.zh.svg`, "utf8"), /\p{Script=Han}：ack \p{Script=Han}/u);
    const [, command = ""] = /storm-lab (simulate .*)/.exec(drawn) ?? [];
    assert.match(await lab.run(command.split(" ")), /init s1, xor 23\n +ledger = \{ s1: \{ xor: 23, spout: 1 \} \}/);

    /** Returns the promise that the code breaks, followed by what the check says about it. */
    const checkWithLines = async (...lines: string[]) => {
      await writeFile(`${folder}/acker.js`, lines.join("\n"));
      const { broken, seen } = JSON.parse(await check("-o", "json"));
      return `${broken} ${seen[testLanguage]}`;
    };
    const head = "export function acker(ledger, message) {";
    assert.match(await checkWithLines(head, "", "for (;;);", "}"), /^hangs .*acker\.js\D+3\b/);
    const thrown = await checkWithLines(head, "console.log(message.kind);", "message.no.such;", "}");
    assert.match(thrown, /^throws .*acker\.js\D+3\b\D*TypeError/);
    assert.match(await check(), /[:：] ?init$/m, "the drawing has what the code printed");
    assert.match(await checkWithLines(head, "if (", "}"), /^loads acker\.js:3 /);
    assert.equal(existsSync(`${folder}/failing-run.svg`), false);
    await lab.run(command.split(" "), 2);
    const counting = "if ((acker.calls = (acker.calls ?? 0) + 1) > 50) throw new Error();";
    assert.match(await checkWithLines(head, counting, "ledger.clear();", "}"), /^repeats /);
    assert.match(await checkWithLines("const seen = [];", head, "}"), /^apart .* seen ?\Wacker\.js:1\W/);
    assert.match(await checkWithLines(head, "globalThis.seen ??= [];", "}"), /^apart .* globalThis\.seen /);
  });
});
