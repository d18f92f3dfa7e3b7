import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { parseClusterFile, parseHosts } from "../../../provision/index.ts";

const readHosts = async (yaml: string) => (await parseClusterFile(`name: logins\nhosts: ${yaml}\n`, "c.yaml")).hosts;

describe("the hosts of cluster.yaml", () => {
  it("accept every form that --hosts accepts", async () => {
    const typed = "node1, root@node2, 10.0.0.3:2222, a.b@node4:22, root@fd00::5";
    const expected = [
      { host: "node1" },
      { host: "node2", user: "root" },
      { host: "10.0.0.3", port: 2222 },
      { host: "node4", user: "a.b", port: 22 },
      { host: "fd00::5", user: "root" },
    ];
    assert.deepEqual(parseHosts(typed), expected);
    assert.deepEqual(await readHosts(`[${typed}]`), expected);
    assert.deepEqual(await readHosts(typed), expected);
  });

  it("combine the short form with further keys", async () => {
    assert.deepEqual(await readHosts("[{ host: root@node1, user: root, port: 2222, identityFile: key }]"), [
      { host: "node1", user: "root", port: 2222, identityFile: "key" },
    ]);
  });

  it("name both values if the user or the port is given twice", async () => {
    await assert.rejects(readHosts("\n  - host: root@node1:22\n    user: student\n    port: 2222"), {
      code: "SL-CLUSTER-FILE",
      message:
        /c\.yaml:4 hosts\.0\.user is student, but "root@node1:22" specifies root.*c\.yaml:5 hosts\.0\.port is 2222/,
    });
  });

  for (const text of [
    "root@",
    "@node1",
    "a@b@node1",
    "node1:0",
    "node1:65536",
    "node1:ssh",
    "-o@node1",
    "a:pw@node1",
  ]) {
    it(`reject ${text} with its line, as --hosts does`, async () => {
      assert.equal(parseHosts(text), null);
      await assert.rejects(readHosts(`\n  - node1\n  - "${text}"`), {
        code: "SL-CLUSTER-FILE",
        message: /^c\.yaml:4 hosts\.1 must have the form \[user@\]host\[:port\]/,
      });
    });
  }

  it("reject an entry that is neither a string nor a mapping", async () => {
    for (const entry of ["5", "null", "[node1]", "{ host: node1, port: x }"])
      await assert.rejects(readHosts(`[${entry}]`), { code: "SL-CLUSTER-FILE" });
  });
});
