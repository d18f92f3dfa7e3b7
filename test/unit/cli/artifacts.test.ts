/** Tests the `--artifacts` and `--artifactRepositories` options, which have the same syntax as in `storm jar`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { parseArtifactsOptions } from "../../../src/cli/commands/topology/jar-options.ts";
import { buildPom, formatXml } from "../../../src/software/index.ts";

describe("--artifacts", () => {
  it("parses Maven coordinates and their exclusions", () => {
    const text = "redis.clients:jedis:2.9.0, org.apache.kafka:kafka-clients:jar:test:1.0.0^org.slf4j:slf4j-api^log4j";
    assert.deepEqual(parseArtifactsOptions({ artifacts: text }).artifacts, [
      { group: "redis.clients", artifact: "jedis", version: "2.9.0", without: [] },
      {
        ...{ group: "org.apache.kafka", artifact: "kafka-clients", version: "1.0.0", type: "jar", classifier: "test" },
        without: [
          { group: "org.slf4j", artifact: "slf4j-api" },
          { group: "log4j", artifact: "*" },
        ],
      },
    ]);
    assert.deepEqual(parseArtifactsOptions({}), { artifacts: [], repositories: [] });
  });

  for (const artifacts of ["jedis", "redis.clients:jedis", "a:b:1^", "a:b:<1>", "a:b:1^c:d:e"])
    it(`refuses ${artifacts}`, () => {
      assert.throws(() => parseArtifactsOptions({ artifacts }), { code: "SL-COMMAND-VALUE" });
    });
});

describe("--artifactRepositories", () => {
  it("parses repositories, and passes their URLs to Maven unchanged", () => {
    const { repositories } = parseArtifactsOptions({ artifactRepositories: "ours^https://maven.example/all?a=1&b=2" });
    assert.deepEqual(repositories, [{ id: "ours", url: "https://maven.example/all?a=1&b=2" }]);
    const repository = "<repository><id>ours</id><url>https://maven.example/all?a=1&#38;b=2</url></repository>";
    assert.ok(formatXml(buildPom([], repositories)).replaceAll("\n", "").includes(repository));
  });

  it("needs a name and an address", () => {
    assert.throws(() => parseArtifactsOptions({ artifactRepositories: "https://maven.example" }), {
      code: "SL-COMMAND-VALUE",
    });
  });
});
