import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listIncludes, matchesPatterns, readSshConfig } from "../../../provision/hosts/ssh/config.ts";

describe("the user's ssh configuration", () => {
  const text = `
# first value counts
Host node1 lab-* !lab-9
  HostName 10.0.0.1
  Port=2222
  User "storm user"   # a comment
  IdentityFile ~/.ssh/lab
  StrictHostKeyChecking no

Host node2
  HostName 10.0.0.2
  ProxyJump gate,student@inner:2200
Match originalhost node1,node2
  IdentityFile ~/.ssh/second
Match exec "true"
  User nobody
Host *
  User student
  Port 22
  UserKnownHostsFile ~/.ssh/a ~/.ssh/b
  HashKnownHosts yes
`;

  it("takes the first value of each key, and every identity file", () => {
    assert.deepEqual(readSshConfig(text, "node1"), {
      hostName: "10.0.0.1",
      port: 2222,
      user: "storm user",
      identityFiles: ["~/.ssh/lab", "~/.ssh/second"],
      userKnownHostsFiles: ["~/.ssh/a", "~/.ssh/b"],
      hashKnownHosts: true,
      strictHostKeyChecking: "no",
    });
    assert.equal(readSshConfig(text, "node2").proxyJump, "gate,student@inner:2200");
    assert.equal(readSshConfig(text, "node2").user, "student");
  });

  it("matches host patterns, including negated ones", () => {
    assert.equal(readSshConfig(text, "lab-1").hostName, "10.0.0.1");
    assert.equal(readSshConfig(text, "lab-9").hostName, undefined);
    assert.ok(matchesPatterns("[node1]:2222", ["[node?]:2222"]));
    assert.ok(!matchesPatterns("node1xcom", ["node1.com"]));
    assert.ok(!matchesPatterns("node1", ["!node2"]));
  });

  it("applies an Include only in a matching block, and keeps its Host lines local to it", () => {
    const outer = "Host node1\n  Include lab.conf\n  Port 1\nHost *\n  Port 2\n";
    assert.deepEqual(listIncludes(outer), ["lab.conf"]);
    const included = new Map([["lab.conf", ["User inner\nHost other\nUser never\n"]]]);
    assert.deepEqual(readSshConfig(outer, "node1", included), { user: "inner", port: 1, identityFiles: [] });
    assert.deepEqual(readSshConfig(outer, "node2", included), { port: 2, identityFiles: [] });
  });

  it("does not loop on a file that includes itself", () => {
    const self = "Include self\nUser me\n";
    assert.equal(readSshConfig(self, "node1", new Map([["self", [self]]])).user, "me");
  });
});
