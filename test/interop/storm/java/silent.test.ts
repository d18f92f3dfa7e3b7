/** Tests that the mistakes of silent.java are named with their lines, and that its correct branches are not. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { timeouts } from "../../../kit/index.ts";
import { Engine } from "../../engines/engine.ts";
import { interopSkipped } from "../../interop.ts";
import { warmHome } from "../../warm-home.ts";
import { buildJar, compileJava } from "../../word-count-jar.ts";

const source = join(import.meta.dirname, "silent.java");
const expected = readFileSync(source, "utf8")
  .split("\n")
  .flatMap((line, index) =>
    (/[;}] \/\/ ([a-z ]+)$/.exec(line)?.[1]?.split(" ") ?? []).map((id) => `${id} ${index + 1}`),
  );

const formatNamed = (id: string) =>
  String.raw`silent\.java:(\d+)\W\D{1,11}?\p{Quotation_Mark}(${id})\p{Quotation_Mark}`;

function listNamed(output: string): Set<string> {
  return new Set([...output.matchAll(new RegExp(formatNamed("[\\w-]+"), "gu"))].map(([, line, id]) => `${id} ${line}`));
}

function omit(...ids: readonly string[]): Set<string> {
  return new Set(expected.filter((each) => !ids.includes(each.split(" ")[0] ?? "")));
}

describe("mistakes that throw nothing in Java", { skip: interopSkipped }, () => {
  let engine: Engine;
  let program: readonly string[];
  before(async () => {
    const plan = "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\nui: { count: 0 }\n";
    engine = await Engine.start(plan, { installStorm: warmHome });
    const classes = await compileJava(engine.getPath("classes"), [source]);
    program = [await buildJar(engine.getPath("app.jar"), classes, ["."]), "Silent"];
  });
  after(() => engine?.lab[Symbol.asyncDispose]());

  it("are named by a local run", async () => {
    await using local = engine.lab.start(["local", ...program]);
    await local.assertExit(0, timeouts.largeCluster);
    assert.deepEqual(listNamed(local.stdout), omit("endless"), local.stdout);
  });

  it("are named in the status of a cluster", async () => {
    await engine.run(["submit", "--no-wait", ...program, "endless"]);
    const slowest = ["waiting", "count"].map((id) => `(?=.*${formatNamed(id)})`);
    const status = await engine.lab.runUntilMatch(["status"], new RegExp(`^${slowest.join("")}`, "su"));
    // A cluster does not inspect deliveries, and a constant timestamp counts only while tuples keep arriving.
    const named = listNamed(status);
    for (const each of named) assert.ok(expected.includes(each), `${each}\n${status}`);
    for (const each of omit("cleared", "constant")) assert.ok(named.has(each), `${each}\n${status}`);
    await engine.killTopologies("silent");
  });
});
