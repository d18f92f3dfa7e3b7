/** Tests the user's own servers in cluster.yaml. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { defaultSpec, formatClusterFile, hideServicePasswords, parseClusterFile } from "../../../provision/index.ts";
import { redirectRedis } from "../../../src/runtime/index.ts";

it("a cluster file keeps any password, and hides it when it is shown", async () => {
  for (const password of ["004711", "a, b} #4711", "a&'\"4711"]) {
    const spec = { ...defaultSpec, services: ["kafka", { name: "redis", address: "node1:6380", password }] as const };
    const text = formatClusterFile(spec);
    assert.deepEqual(await parseClusterFile(text, "cluster.yaml"), spec);
    assert.doesNotMatch(hideServicePasswords(text), /4711/);
  }
});

it("a mistake in a server's entry is reported, without the password", async () => {
  const mistakes = [
    ["{ name: redis, address: node1 }", /services.0.address must be host:port/],
    ["{ name: redis, address: 'a:65536' }", /address must be host:port/],
    ["{ name: redis, address: 'a:1', password: 4711 }", /password must be a string/],
    ["{ name: redis, address: 'a:1', pasword: x4711 }", /unknown key "pasword"/],
    ["{ name: redis, address: 'a:1', password: @4711 }", /is not valid YAML/],
    ["{ name: redis, address: 'a:1', password: *4711 }", /is not valid YAML/],
    ["{ name: redis, address: 'a:1', pasword: *4711 }", /is not valid YAML/],
    ["{ name: redis, address: 'a:1', password: !4711! }", /is not valid YAML/],
    ['{ name: redis, address: "a:1", password: "\\U4711xyzw" }', /Invalid escape sequence/],
    ["{ name: redis, address: 'a:1', password:x4711 }", /a space after each colon/],
    ["{ name: redis, address: 'a:1', password: a,x4711 }", /quote the password/],
    ["{ name: kafka, address: 'a:1', password: x4711 }", /cannot log in to Kafka/],
    ["redis, { name: redis, address: 'a:1' }", /services.1 specifies redis, which is already listed/],
    ["{ name: redis, address: 'localhost:6379' }", /that all nodes can reach/],
    ["postgres", /must be a list of kafka/],
  ] as const;
  for (const [entry, expected] of mistakes) {
    const message = await parseClusterFile(`target: containers\nservices: [${entry}]`, "cluster.yaml").catch(String);
    assert.match(JSON.stringify(message).replaceAll("\\", ""), expected);
    assert.doesNotMatch(JSON.stringify(message), /4711/);
  }
});

it("the credentials of the user's Redis are sent only to that server", () => {
  const server = { host: "node1", port: 6380, password: "a@b" };
  for (const address of ["redis://localhost/2", "redis://127.0.0.1:6379/2", "redis://:*****@node1:6380/2"])
    assert.equal(redirectRedis(address, server), "redis://:a%40b@node1:6380/2");
  for (const address of ["redis://node2:6380", "redis://localhost:7000", "redis://mei:own@node1:6380", "sqlite:/a.db"])
    assert.equal(redirectRedis(address, server), address);
});
