/**
 * Checks pipelines from a topic into MySQL. The user's server must get no connection. `test:all` has
 * test/interop/check/kafka-redis.test.ts instead.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import type { CheckReport } from "../../../src/index.ts";
import { assertExpectation } from "../../corpus/expectation.ts";
import { repositoryRoot, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { createJavaCheck, type JavaCheck } from "./java-check.ts";

const project = join(repositoryRoot, "test", "corpus", "kafka", "mysql");
const expectations = {
  batch: "fails early-ack in save",
  steps: "fails replay-ignored in save",
  transaction: "holds exactly-once",
  "storm-jdbc": "holds at-least-once",
};

describe("check of a pipeline into MySQL", { skip: interopSkipped }, () => {
  let java: JavaCheck;
  before(async () => {
    java = await createJavaCheck();
  });
  after(() => java?.[Symbol.asyncDispose]());

  /** `listArgs` gets the port of the user's server. */
  async function check(expectation: string, listArgs: (port: number) => string[]) {
    let connections = 0;
    await using server = createServer((socket) => {
      connections++;
      socket.destroy();
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const options = ["--output", "json", "--seeds", "0", "--topic", `meals=${join(project, "meals.csv")}`];
    await using run = java.start(...options, ...listArgs((server.address() as AddressInfo).port));
    await run.exit(timeouts.test);
    assert.match(run.stdout, /^\{/, run.stderr);
    const report = JSON.parse(run.stdout) as CheckReport;
    assertExpectation(`// check: ${expectation}`, report);
    assert.equal(connections, 0);
    await java.assertNothingLeft();
    return report;
  }

  for (const [kind, expectation] of Object.entries(expectations))
    it(`${kind}: ${expectation}`, async () => {
      const { notes } = await check(expectation, (port) => [project, kind, `jdbc:mysql://127.0.0.1:${port}/school`]);
      assert.equal(
        notes.some(({ en }) => en.includes('"total.updated"')),
        kind !== "batch",
      );
    });

  for (const kind of ["steps", "transaction"] as const)
    it(`${kind} in TypeScript: ${expectations[kind]}`, async () => {
      await check(expectations[kind], (port) => [join(project, "..", "meal-totals.ts"), kind, String(port)]);
    });

  it("finds in-memory state in a windowed bolt", async () => {
    await using run = java.start("--output", "json", join(repositoryRoot, "test", "corpus", "window-totals"));
    await run.exit(timeouts.test);
    assert.match(run.stdout, /^\{/, run.stderr);
    assertExpectation("// check: fails state-in-memory in store", JSON.parse(run.stdout) as CheckReport);
  });
});
