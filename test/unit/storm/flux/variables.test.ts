import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { fillVariables } from "../../../../src/storm/flux/variables.ts";
import { catchErrorLines, readFiles } from "./flux-folder.ts";

describe("variables of a Flux file", () => {
  const properties = new Map([
    ["topic", "words"],
    ["list", '["one", "two words"]'],
    ["lines", "a\nb"],
    ["ENV-HOME", "by the filter"],
  ]);

  it("are substituted anywhere, including list elements by index", () => {
    const { text, left } = fillVariables(`a: \${topic}-\${topic} \${list[1]}\nb: \${list}`, {
      properties,
      environment: null,
    });
    assert.equal(text, 'a: words-words two words\nb: ["one", "two words"]');
    assert.equal(left.size, 0);
  });

  it("are left unchanged and reported when they have no value", () => {
    const { text, left } = fillVariables(`\${other} \${list[7]} \${none[0]}`, { properties, environment: null });
    assert.equal(text, `\${other} \${list[7]} \${none[0]}`);
    assert.deepEqual([...left], ["other", "list[7]", "none[0]"]);
  });

  it("come from the environment with --env-filter only", () => {
    assert.equal(fillVariables(`\${ENV-HOME}`, { properties, environment: { HOME: "/h" } }).text, "/h");
    assert.equal(fillVariables(`\${ENV-HOME}`, { properties, environment: null }).text, "by the filter");
  });

  it("keep the original line numbers when a value has several lines", () => {
    assert.deepEqual(fillVariables(`x\n\${lines}\ny`, { properties, environment: null }).lines, [1, 2, 2, 3]);
  });

  it("take their values from the sources that --filter and --env-filter select", async () => {
    const files = {
      "topology.yaml": `name: \${name}\nconfig:\n  a: \${ENV-PLACE} # \${nobody}\n`,
      "conf/dev.properties": "name: by-filter",
    };
    const args = ["--filter", "conf/dev.properties", "--env-filter"];
    const { definition, warnings } = await readFiles(files, { args, environment: { PLACE: "here" } });
    assert.deepEqual(definition, { name: "by-filter", config: { a: "here" } });
    assert.deepEqual(warnings, []);
  });

  it("are refused with their line when no filter is given", async () => {
    const yaml = { "topology.yaml": `name: a\nconfig:\n  a: [\${b}]\n`, "f.properties": "b=1" };
    assert.deepEqual(await catchErrorLines(readFiles(yaml)), [
      `SL-FLUX-VARIABLE topology.yaml:3 \${b} has no value`,
      "the value is read from the file specified by --filter",
    ]);
    assert.deepEqual((await readFiles(yaml, { args: ["-f", "f.properties"] })).definition.config, { a: [1] });
    assert.match((await catchErrorLines(readFiles({ "topology.yaml": `name: \${ENV-USER}` }))).join(), /--env-filter/);
  });

  it("are left unchanged with a warning when the filter lacks them, as in Storm", async () => {
    const files = { "topology.yaml": `name: a\nconfig:\n  b: echo \${HOME}`, "f.properties": "" };
    const { definition, warnings } = await readFiles(files, { args: ["--filter=f.properties"] });
    assert.deepEqual(definition.config, { b: `echo \${HOME}` });
    assert.deepEqual(
      warnings.map(({ en }) => en),
      [`topology.yaml:3 \${HOME} has no value and was left unchanged`],
    );
  });

  it("cause an error for an unknown argument or a missing filter file", async () => {
    const files = { "topology.yaml": "name: a" };
    assert.match(
      (await catchErrorLines(readFiles(files, { args: ["--input", "x"] }))).join(),
      /SL-TOPOLOGY-ARGUMENT.* "--input"/,
    );
    assert.match(
      (await catchErrorLines(readFiles(files, { args: ["--filter"] }))).join(),
      /SL-TOPOLOGY-ARGUMENT.* --filter/,
    );
    assert.match(
      (await catchErrorLines(readFiles(files, { args: ["--filter", "away"] }))).join(),
      /SL-FLUX-VARIABLE.*away/,
    );
  });
});
