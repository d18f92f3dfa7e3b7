import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { buildContainerConfig, listConfigDifferences } from "../../../provision/hosts/containers/container-config.ts";
import type { ContainerFacts } from "../../../provision/hosts/containers/engine.ts";
import { listEngineAddresses } from "../../../provision/hosts/containers/engine-address.ts";
import { ProgramOutput } from "../../../provision/hosts/program-output.ts";
import { openContainers, removeContainers } from "../../../provision/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { startSshServer } from "../../kit/ssh-server.ts";

describe("a container engine", () => {
  it("is looked for at Docker's and Podman's sockets, or only at DOCKER_HOST if that is set", () => {
    const listPaths = (environment: Record<string, string>) =>
      listEngineAddresses(environment).map((address) => (address.kind === "socket" ? address.path : address.host));
    assert.deepEqual(listPaths({}), ["/var/run/docker.sock", "/run/podman/podman.sock"]);
    assert.deepEqual(listPaths({ XDG_RUNTIME_DIR: "/run/user/7" }), [
      "/var/run/docker.sock",
      "/run/user/7/docker.sock",
      "/run/user/7/podman/podman.sock",
      "/run/podman/podman.sock",
    ]);
    assert.deepEqual(listPaths({ DOCKER_HOST: "unix:///a/b.sock", XDG_RUNTIME_DIR: "/run/user/7" }), ["/a/b.sock"]);
    assert.deepEqual(listPaths({ DOCKER_HOST: "tcp://10.0.0.1:2376" }), ["tcp://10.0.0.1:2376"]);
  });

  it("that is unreachable is reported with its address and a hint", async () => {
    await using folder = await createTemporaryDirectory();
    const options = {
      runtime: createRealRuntime({ name: "test", self: { command: [] }, level: "error" }),
      environment: { DOCKER_HOST: `unix://${folder.join("docker.sock")}` },
      localUser: { name: "me", home: folder.path },
      acceptHostKey: async () => false,
      cluster: "c",
      home: "/home",
      nodes: [{ name: "node1", address: "127.0.0.1", ports: [] }],
    };
    const opened = openContainers(options, { path: process.execPath, checksum: "" });
    await assert.rejects(opened, (error: Error & { code?: string; hint?: string }) => {
      assert.equal(error.code, "SL-CONTAINER-ENGINE");
      assert.ok(error.message.includes(`${folder.join("docker.sock")}: ENOENT`), error.message);
      assert.match(error.hint ?? "", /systemctl start docker/);
      return true;
    });
  });

  it("on another machine must show the host key that known_hosts has", async () => {
    await using folder = await createTemporaryDirectory();
    await using server = await startSshServer();
    await using other = await startSshServer();
    const keyFile = folder.join(".ssh", "known_hosts");
    await mkdir(folder.join(".ssh"));
    const requestedHosts: string[] = [];
    const catchError = async (known: string): Promise<string | undefined> => {
      await writeFile(keyFile, known);
      const removed = removeContainers("c", {
        runtime: createRealRuntime({ name: "test", self: { command: [] }, level: "error" }),
        environment: { DOCKER_HOST: `ssh://me@127.0.0.1:${server.port}` },
        localUser: { name: "me", home: folder.path },
        acceptHostKey: async ({ host }) => {
          requestedHosts.push(host);
          return false;
        },
      });
      return removed.then(
        () => undefined,
        (error: { code: string }) => error.code,
      );
    };
    const ofAnother = other.known.replace(`${other.port}`, `${server.port}`);
    assert.equal(await catchError(ofAnother), "SL-HOST-KEY-CHANGED");
    assert.deepEqual(requestedHosts, []);
    assert.equal(await catchError(""), "SL-HOST-KEY-UNKNOWN");
    assert.deepEqual(requestedHosts, ["127.0.0.1"]);
  });
});

describe("an existing container", () => {
  const node = { name: "node2", address: "127.0.0.2", ports: [2181, 6627] };
  const desired = { cluster: "c", node, home: "/home", limits: { memoryBytes: 1e9, cpus: 0.5 }, needsJava: false };
  const { HostConfig } = buildContainerConfig(desired, "i:1");
  const there = {
    Id: "1",
    State: { Status: "running", Running: true, Paused: false },
    Config: { Image: "i:0", Labels: {} },
    HostConfig,
    NetworkSettings: { Networks: { "storm-lab-c": { IPAddress: "172.18.0.2" } } },
  } as unknown as ContainerFacts;
  const listDifferences = (changes: object, facts: object = {}) =>
    listConfigDifferences({ ...desired, ...changes }, { ...there, ...facts }).map(({ en }) => en);

  it("has no differences from the spec that it was created from", () => {
    assert.deepEqual(listDifferences({}), []);
  });

  it("differs from the spec if it lacks the Java that is needed", () => {
    assert.deepEqual(listDifferences({ needsJava: true }), ["Java"]);
    const Config = { Image: "i:0", Labels: buildContainerConfig({ ...desired, needsJava: true }, "i:1").Labels };
    assert.deepEqual(listDifferences({ needsJava: true }, { Config }), []);
    assert.deepEqual(listDifferences({ needsJava: true, javaVersion: 25 }, { Config }), ["Java"]);
    assert.deepEqual(listDifferences({}, { Config }), []);
  });

  it("differs from the spec if its ports, limits or network do", () => {
    assert.deepEqual(listDifferences({ node: { ...node, address: "127.0.0.3" } }), ["ports"]);
    assert.deepEqual(listDifferences({ node: { ...node, ports: [2181] } }), ["ports"]);
    assert.deepEqual(listDifferences({ limits: { memoryBytes: 1e9 } }), ["processors"]);
    assert.deepEqual(listDifferences({ limits: { cpus: 0.5 } }), ["memory"]);
    assert.deepEqual(listDifferences({}, { NetworkSettings: { Networks: {} } }), ["network"]);
  });
});

describe("the output of a remote program", () => {
  it("starts after the line with its process group, however it is chunked", async () => {
    const lines: string[] = [];
    const output = new ProgramOutput((line) => lines.push(line));
    const bytes = Buffer.from("hello from .profile\nstorm-lab runs it in 4711\nfirst\n汉字");
    for (const byte of bytes) output.stdout(Uint8Array.of(byte));
    output.stderr(Buffer.from("12\n"));
    assert.deepEqual(output.end(), { stdout: "first\n汉字", stderr: "12\n" });
    assert.deepEqual(lines, ["first", "汉字"]);
    assert.equal(await output.group, "4711");
  });
});
