import assert from "node:assert/strict";
import { it } from "node:test";
import {
  confValueError,
  describeReportedError,
  getErrorHeadline,
  translateHeadline,
} from "../../../../src/platform/base/index.ts";

it("an error's headline is its first line, or the component's own error inside a Java exception", () => {
  const message = `component "spout" (task 4) threw Error: ENOENT: no such file or directory, open '/no'`;
  const java = [
    "java.lang.RuntimeException: pid:20209, name:spout exitCode:11, errorString: ",
    "\tat org.apache.storm.spout.ShellSpout.querySubprocess(ShellSpout.java:223)",
    "Caused by: java.lang.RuntimeException: org.apache.storm.multilang.NoOutputException: Pipe to subprocess seems to be broken!",
    "Serializer Exception:",
    `✗ SL-COMPONENT-FAILED ${message}`,
    "  why  its stack trace has no line of your code",
  ];
  assert.equal(getErrorHeadline(java.join("\n")), `SL-COMPONENT-FAILED ${message}`);
  assert.equal(getErrorHeadline("java.lang.Error: no\n\tat Other.run"), "java.lang.Error: no");
  assert.equal(getErrorHeadline(""), "");
});

it("an error's headline names the last cause of a chain once", () => {
  const causes =
    "\n\tat A.run\nCaused by: java.sql.SQLException: no link\nCaused by: java.net.ConnectException: refused\n\tat B.run";
  assert.equal(
    getErrorHeadline(`java.lang.Error: no${causes}`),
    "java.lang.Error: no; caused by java.net.ConnectException: refused",
  );
  const repeating = "java.lang.RuntimeException: java.net.ConnectException: refused";
  assert.equal(getErrorHeadline(repeating + causes), "java.net.ConnectException: refused");
});

it("an error's headline names the user's line, not a library's", () => {
  const stacks = {
    "Parser.java:3": [
      "com.google.gson.Gson.read(Gson.java:9)",
      "cn.shop.util.Parser.read(Parser.java:3)",
      "cn.shop.B.execute(B.java:5)",
    ],
    "B.java:5": ["com.google.gson.Gson.read(Gson.java:9)", "B.execute(B.java:5)"],
    "b.ts:7": ["f (C:\\a b\\node_modules\\x\\i.js:1:2)", "parts.read (C:\\a b\\b.ts:7:9)", "file:///C:/a/c.ts:1:1"],
  };
  for (const [location, frames] of Object.entries(stacks))
    assert.equal(getErrorHeadline(["Error: no", ...frames].join("\n\tat ")), `Error: no (${location})`);
});

it("the Chinese headline of storm-lab's own error begins with its code, as the English one does", () => {
  const text = { en: "wrong", zh: "有误" };
  const thrown = confValueError({ what: text, why: text, hint: text });
  assert.equal(describeReportedError({ error: "", ...translateHeadline(thrown) }).zh, "SL-CONF-VALUE 有误：有误");
});
