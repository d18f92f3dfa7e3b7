import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { resolveTarget, type SshEntry } from "../../../provision/hosts/ssh/target.ts";
import { isStormLabError } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory, type TemporaryDirectory } from "../../kit/index.ts";

describe("an SSH target", () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  let home: TemporaryDirectory;

  before(async () => {
    home = await createTemporaryDirectory();
    await mkdir(home.join(".ssh", "labs"), { recursive: true });
    const config = `Include labs/*.conf
Host alias
  HostName %h.lab
  Port 2200
  User teacher
  IdentityFile %d/keys/%r-%h-%p
  UserKnownHostsFile ~/known
  HostKeyAlias the-alias
Host a
  ProxyJump b
Host b
  ProxyJump a
`;
    await writeFile(home.join(".ssh", "config"), config);
    await writeFile(home.join(".ssh", "labs", "one.conf"), "Host far\n  ProxyJump gate:22,student@[10.0.0.2]:2222\n");
  });
  after(() => home[Symbol.asyncDispose]());

  const resolve = (entry: SshEntry) =>
    resolveTarget(runtime, { name: "me", home: home.path, agentSocket: "/agent" }, entry);

  it("has ssh's defaults when nothing is configured", async () => {
    const target = await resolve({ address: "10.0.0.1" });
    assert.deepEqual(
      [target.host, target.port, target.user, target.agentSocket, target.through],
      ["10.0.0.1", 22, "me", "/agent", null],
    );
    assert.deepEqual(
      target.identityFiles,
      ["id_ed25519", "id_ecdsa", "id_rsa"].map((name) => home.join(".ssh", name)),
    );
    assert.equal(target.knownHostsFiles[0], home.join(".ssh", "known_hosts"));
  });

  it("takes its values from the ssh configuration, unless they are given explicitly", async () => {
    const target = await resolve({ address: "alias", user: "student" });
    assert.deepEqual([target.host, target.port, target.user], ["alias.lab", 2200, "student"]);
    assert.deepEqual(target.identityFiles, [home.join("keys", "student-alias.lab-2200")]);
    assert.deepEqual([target.keyName, target.keyPort], ["the-alias", 22]);
    assert.equal(target.knownHostsFiles[0], home.join("known"));
  });

  it("chains its jump hosts in order, unless the jump host is set to none", async () => {
    const { through } = await resolve({ address: "far" });
    assert.deepEqual([through?.host, through?.port, through?.user], ["10.0.0.2", 2222, "student"]);
    assert.deepEqual([through?.through?.host, through?.through?.user], ["gate", "me"]);
    assert.equal(through?.through?.through, null);
    assert.equal((await resolve({ address: "far", jump: "none" })).through, null);
  });

  it("is rejected when its jump hosts form a cycle", async () => {
    await assert.rejects(resolve({ address: "a" }), (error) => isStormLabError(error, "SL-HOST-JUMPS"));
  });
});
