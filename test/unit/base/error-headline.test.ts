import assert from "node:assert/strict";
import { it } from "node:test";
import { errorHeadline } from "../../../src/base/index.ts";

it("an error's headline is its first line, or the component's own error inside a Java exception", () => {
  const said = `component "spout" (task 4) threw Error: ENOENT: no such file or directory, open '/no'`;
  const java = [
    "java.lang.RuntimeException: pid:20209, name:spout exitCode:11, errorString: ",
    "\tat org.apache.storm.spout.ShellSpout.querySubprocess(ShellSpout.java:223)",
    "Caused by: java.lang.RuntimeException: org.apache.storm.multilang.NoOutputException: Pipe to subprocess seems to be broken!",
    "Serializer Exception:",
    `✗ SL-COMPONENT-FAILED ${said}`,
    "  why  its stack trace has no line of your code",
  ];
  assert.equal(errorHeadline(java.join("\n")), `SL-COMPONENT-FAILED ${said}`);
  assert.equal(errorHeadline("java.lang.Error: no\n\tat Other.run"), "java.lang.Error: no");
  assert.equal(errorHeadline(""), "");
});
