/** Checks that each benchmark reports the settings that its sources use. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { describeSettings } from "../../../bench/settings.ts";
import { join } from "../../../src/platform/base/paths.ts";
import { repositoryRoot } from "../../kit/index.ts";

const folder = join(repositoryRoot, "bench");
const read = (path: string) => readFileSync(join(folder, path), "utf8");

/** Maps source paths to the benchmarks that use them, for files whose folder does not name the benchmark. */
const benchmarksByPath = [
  ["peer/pipeline/", ["--peer flink --suite pipeline"]],
  ["peer/windows/bolt-topology.ts", ["--peer flink --suite windows"]],
  ["peer/windows/", []],
  ["peer/", ["--peer apache-storm", "--peer flink --suite words"]],
  ["word-count/trident-topology.ts", ["regression"]],
] as const;

describe("the settings of a benchmark", () => {
  it("include each topology conf key that appears in its sources", () => {
    const uses = globSync("*/**/*.ts", { cwd: folder }).flatMap((path) =>
      [...read(path).matchAll(/["`]((?:topology|storm-lab)\.(?!m?[jt]s\b|jar\b)[a-z.]+)["=]/g)].map(([, key = ""]) => ({
        path: path.replaceAll("\\", "/"),
        key,
      })),
    );
    assert.ok(uses.length > 10);
    for (const { path, key } of uses) {
      const names = benchmarksByPath.find(([start]) => path.startsWith(start))?.[1] ?? path.split("/", 1);
      assert.ok(names.map(describeSettings).join().includes(key), `bench/settings.ts does not name ${key} of ${path}`);
    }
  });
});
