/** Checks that the user's garbage collector takes precedence, because Java refuses to start with two. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { omitConflictingOptions } from "../../../src/software/index.ts";

const ours = ["-Xmx256m", "-XX:+UseSerialGC"];

it("omits our garbage collector option if an environment variable or the command selects a collector", () => {
  assert.deepEqual(omitConflictingOptions(ours, { JAVA_TOOL_OPTIONS: "-Da=b -XX:+UseG1GC" }), ["-Xmx256m"]);
  assert.deepEqual(omitConflictingOptions(ours, {}, ["-XX:+UseParallelGC"]), ["-Xmx256m"]);
});

it("keeps our garbage collector option alongside other options", () => {
  assert.deepEqual(omitConflictingOptions(ours, { JAVA_TOOL_OPTIONS: "-Xmx1g" }, ["-Da=b"]), ours);
});
