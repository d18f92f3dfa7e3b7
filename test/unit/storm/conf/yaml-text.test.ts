import assert from "node:assert/strict";
import { it } from "node:test";
import { parseYaml } from "../../../../src/storm/conf/index.ts";

const listKeys = (count: number, value: string) =>
  Array.from({ length: count }, (_, at) => `k${at}: ${value}\n`).join("");

it("YAML beyond a limit is refused with its file and line", () => {
  for (const [text, line] of [
    [`a: ${"x".repeat(1024 * 1024)}`, "1"],
    [`a: 1\nb: ${"[".repeat(20_000)}`, "2"],
    [`${"- ".repeat(20_000)}x`, "1"],
    [`a: &a 1\n${listKeys(2000, "*a")}`, "1002"],
  ] as const) {
    assert.throws(() => parseYaml(text, "1.1", "a.yaml"), { code: "SL-YAML-LIMIT", details: { file: "a.yaml", line } });
    assert.equal(parseYaml(text).faults[0]?.line, Number(line));
  }
  assert.deepEqual(parseYaml(`${"[".repeat(100)}x${"]".repeat(100)}`).faults, []);
});

// Comparing each key with all others takes minutes, and so runs into the test's time limit.
it("a mapping with many keys is parsed, and each key located, in linear time", () => {
  const count = 80_000;
  const yaml = parseYaml(`${listKeys(count, "1")}k7: 2\n`, "1.1");
  assert.deepEqual(yaml.repeated, [{ key: "k7", line: count + 1, earlierLine: 8 }]);
  for (let at = 8; at < count; at++) assert.equal(yaml.locate([`k${at}`]).line, at + 1);
});

it("a repeated key is a fault in YAML 1.2", () => {
  assert.deepEqual(
    parseYaml("a:\n  b: 1\n  b: 2\n").faults.map(({ line, column }) => [line, column]),
    [[3, 3]],
  );
});

it("a line can end with LF, CR LF or CR", () => {
  for (const end of ["\n", "\r\n", "\r"])
    assert.deepEqual(parseYaml(`# comment${end}a: 1${end}b: x${end}`).value, { a: 1, b: "x" });
});

it("a text that is parsed again gives a value of its own, in the version that is asked for", () => {
  const text = "a: { b: yes }\n";
  Object.assign(parseYaml(text).value as object, { a: 1 });
  assert.deepEqual(parseYaml(text).value, { a: { b: "yes" } });
  assert.deepEqual(parseYaml(text, "1.1").value, { a: { b: true } });
});
