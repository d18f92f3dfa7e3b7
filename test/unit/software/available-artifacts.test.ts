import assert from "node:assert/strict";
import { it } from "node:test";
import { findRelease, parseMissingArtifacts } from "../../../src/software/apache/missing-artifacts.ts";

const start =
  "[ERROR] Failed to execute goal on project software: Could not resolve dependencies for project a:software:pom:1: ";

it("parses the unavailable artifacts from Maven's error output", () => {
  const parse = (rest: string) =>
    parseMissingArtifacts([start + rest]).map(({ group, artifact }) => `${group}:${artifact}`);
  assert.deepEqual(parse("Could not find artifact clj-time:clj-time:jar:0.4.1 in central"), ["clj-time:clj-time"]);
  assert.deepEqual(
    parse("The following artifacts could not be resolved: a.b:c:jar:1, d:e:jar:2: Could not find artifact a.b:c:jar:1"),
    ["a.b:c", "d:e"],
  );
  assert.deepEqual(
    parse(
      "Failed to collect dependencies at a:b:jar:1 -> c:d:jar:2: Failed to read artifact descriptor for c:d:jar:2: ",
    ),
    ["c:d"],
  );
  assert.deepEqual(parse("something else"), []);
});

it("derives the release of a SNAPSHOT and of a vendor's version", () => {
  const versions = [
    "0.9.2-incubating-SNAPSHOT",
    "1.2.0-cdh5.7.0",
    "1.1.0.2.6.2.0-205",
    "0.9.0-kafka-2.0.0",
    "0.8.1.1",
    "30.1-jre",
  ];
  assert.deepEqual(
    versions.map((version) => findRelease({ group: "org.apache.kafka", artifact: "a", version })),
    ["0.9.2-incubating", "1.2.0", "1.1.0", "0.9.0.0", null, null],
  );
});
