/** Checks that a report hides secrets and shows everything else. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { maskText } from "../../../../provision/doctor/mask.ts";
import { findSecrets } from "../../../../src/platform/base/index.ts";

const homes = ["/srv/anna"];
const otherHome = ["", "home", "bert"].join("/");

describe("secret masking in a report", () => {
  const cases: [text: string, told: string][] = [
    ["db.password: hunter2", "db.password: *****"],
    ["db.password: hunter2 with a space", "db.password: *****"],
    ['storm.zookeeper.auth.payload: "user:secret \\" words"', "storm.zookeeper.auth.payload: *****"],
    ['{"apiToken": "abc", "n": 1}', '{"apiToken": *****, "n": 1}'],
    ['"line": "{\\"password\\":\\"hunter2\\",\\"n\\":1}"', '"line": "{\\"password\\":*****,\\"n\\":1}"'],
    ["passwords: [one, two]\nn: 1", "passwords: *****\nn: 1"],
    ["passwords:\n  - one\n  - two\nn: 1", "passwords:*****\nn: 1"],
    ["passwords:\n- one\n- two\nn: 1", "passwords:*****\nn: 1"],
    ["my.secret: |\n  one\n\n  two\nn: 1", "my.secret: *****\nn: 1"],
    ["API_KEY=abc123", "API_KEY=*****"],
    ["java -Dx.trustStorePassword=abc -cp x", "java -Dx.trustStorePassword=*****"],
    ["mysql --password hunter2 --port 1", "mysql --password ***** --port 1"],
    ["Authorization: Bearer abc.def-1", "Authorization: *****"],
    ["sent Bearer abc.def-1", "sent Bearer *****"],
    ["addauth digest:anna:pw", "addauth digest:anna:*****"],
    ["at https://anna:pw@example.org/x", "at https://anna:*****@example.org/x"],
    ["at https://anna:p@w@example.org/x", "at https://anna:*****@example.org/x"],
    ["at https://ghp_abc@example.org/x", "at https://*****@example.org/x"],
    ["GET /x?access_token=abc&n=1", "GET /x?access_token=*****&n=1"],
    ["cloned with ghp_0123456789abcdefABCDEF", "cloned with *****"],
    ["got eyJhbGciOi.eyJzdWIi.c2ln back", "got ***** back"],
    ["-----BEGIN RSA PRIVATE KEY-----\nMIIE\n-----END RSA PRIVATE KEY-----\nn", "*****\nn"],
    ["MIIE\nabcd\n-----END PRIVATE KEY-----\nn", "*****\nn"],
    ["open '/srv/anna/.storm-lab/x'", "open '~/.storm-lab/x'"],
    [`open '${otherHome}/words.txt'`, "open '~/words.txt'"],
    ["nimbus.thrift.port: 6627", "nimbus.thrift.port: 6627"],
    ["topology.message.timeout.secs: 30", "topology.message.timeout.secs: 30"],
  ];
  for (const [text, expected] of cases) it(JSON.stringify(text), () => assert.equal(maskText(text, homes), expected));

  it("masks a secret from the conf wherever it appears, and does not treat common values as secrets", () => {
    const secrets = findSecrets('db.password: "hunter2"\nn: 1\nauth: true\ntoken: 1234567');
    assert.deepEqual(secrets, ["hunter2"]);
    assert.equal(maskText("connecting as anna, hunter2", homes, secrets), "connecting as anna, *****");
  });

  it("handles very long lines without hanging", () => {
    const text = `${"a.".repeat(30_000)}\n${" ".repeat(60_000)}x`;
    assert.equal(maskText(text, homes), text);
  });
});
