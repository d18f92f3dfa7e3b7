import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { describe, it } from "node:test";
import { buildContainerConfig, listConfigDifferences } from "../../../provision/hosts/containers/container-config.ts";
import type { ContainerFacts } from "../../../provision/hosts/containers/engine.ts";
import { listEngineAddresses } from "../../../provision/hosts/containers/engine-address.ts";
import { ProgramOutput } from "../../../provision/hosts/program-output.ts";
import { openContainers, removeContainers } from "../../../provision/index.ts";
import { createRealRuntime, platform } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory, posixOnly } from "../../kit/index.ts";
import { startSshServer } from "../../kit/ssh-server.ts";

describe("a container engine", () => {
  it("is looked for at Docker's and Podman's sockets, or only at DOCKER_HOST if that is set", () => {
    const listPaths = (environment: Record<string, string>, platform = "linux") =>
      listEngineAddresses(environment, { platform, home: "/me" }).map((address) =>
        address.kind === "socket" ? address.path : address.host,
      );
    const desktop = "/me/.docker/desktop/docker.sock";
    assert.deepEqual(listPaths({}), ["/var/run/docker.sock", "/run/podman/podman.sock", desktop]);
    assert.deepEqual(listPaths({}, "darwin"), ["/var/run/docker.sock", "/me/.docker/run/docker.sock"]);
    assert.equal(listPaths({}, "win32")[0], "//./pipe/docker_engine");
    assert.deepEqual(listPaths({ DOCKER_HOST: "npipe:////./pipe/other" }, "win32"), ["//./pipe/other"]);
    assert.deepEqual(listPaths({ XDG_RUNTIME_DIR: "/run/user/7" }), [
      "/var/run/docker.sock",
      "/run/user/7/docker.sock",
      "/run/user/7/podman/podman.sock",
      "/run/podman/podman.sock",
      desktop,
    ]);
    assert.deepEqual(listPaths({ DOCKER_HOST: "unix:///a/b.sock", XDG_RUNTIME_DIR: "/run/user/7" }), ["/a/b.sock"]);
    assert.deepEqual(listPaths({ DOCKER_HOST: "tcp://10.0.0.1:2376" }), ["tcp://10.0.0.1:2376"]);
  });

  it("is reported with its address and a hint if it is unreachable", async () => {
    await using folder = await createTemporaryDirectory();
    const options = {
      runtime: createRealRuntime({ name: "test", self: { command: [] }, level: "error" }),
      environment: { DOCKER_HOST: `unix://${folder.join("docker.sock")}` },
      localUser: { name: "me", home: folder.path },
      acceptHostKey: async () => false,
      cluster: "c",
      home: "/home",
      labHome: folder.path,
      nodes: [{ name: "node1", address: "127.0.0.1", ports: [] }],
    };
    const opened = openContainers(options);
    await assert.rejects(opened, (error: Error & { code?: string; hint?: string }) => {
      assert.equal(error.code, "SL-CONTAINER-ENGINE");
      assert.ok(error.message.includes(`${folder.join("docker.sock")}: ENOENT`), error.message);
      assert.match(error.hint ?? "", platform === "linux" ? /install Docker or Podman/ : /start Docker Desktop/);
      return true;
    });
  });

  // The config files and their precedence match Docker 28.2.
  it("is chosen by DOCKER_HOST, then by DOCKER_CONTEXT, then by the current context", async () => {
    await using folder = await createTemporaryDirectory();
    const digests = {
      desk: "49be417ad74080a0031b636b44cfc26fdd0065492d6cd3b033960c4414955cf7",
      other: "d9298a10d1b0735837dc4bd85dac641b0f3cef27a47e5d53a54f2f3f5b2fcffa",
    };
    for (const [Name, digest] of Object.entries(digests)) {
      const Host = Name === "desk" ? `unix://${folder.join("desk.sock")}` : "tcp://127.0.0.1:1";
      const meta = folder.join(".docker", "contexts", "meta", digest);
      await mkdir(meta, { recursive: true });
      await writeFile(`${meta}/meta.json`, JSON.stringify({ Name, Metadata: {}, Endpoints: { docker: { Host } } }));
    }
    await writeFile(folder.join(".docker", "config.json"), '{ "auths": {}, "currentContext": "desk" }');
    const explain = (environment: Record<string, string>) => explainFailure(folder.path, environment);
    assert.match(await explain({}), /\([^;]*desk\.sock: \w+\).+context "desk" .+Docker Desktop/s);
    assert.match(await explain({ DOCKER_CONTEXT: "other" }), /\(tcp:\/\/127\.0\.0\.1:1: ECONNREFUSED\)/);
    const DOCKER_HOST = `unix://${folder.join("named.sock")}`;
    assert.match(await explain({ DOCKER_CONTEXT: "other", DOCKER_HOST }), /\([^;]*named\.sock: \w+\)/);
    assert.match(await explain({ DOCKER_CONTEXT: "nope" }), /context "nope" not found/);
    assert.match(await explain({ DOCKER_CONTEXT: "desk", DOCKER_CONFIG: folder.path }), /context "desk" not found/);
  });

  it("gets a hint with its start command if it is installed but not running", {
    skip: platform !== "linux" && "needs the engines of Linux",
  }, async () => {
    await using folder = await createTemporaryDirectory();
    const environment = { DOCKER_HOST: `unix://${folder.join("no.sock")}`, PATH: folder.path };
    for (const name of ["podman", "docker"]) await writeFile(folder.join(name), "");
    const forPodman = await explainFailure(folder.path, environment);
    assert.match(forPodman, /systemctl --user enable --now podman\.socket/);
    assert.doesNotMatch(forPodman, /docker\.io|start docker/);
    await writeFile(folder.join("dockerd"), "");
    assert.match(await explainFailure(folder.path, environment), /systemctl start docker/);
  });

  it("is given up if it never responds", { skip: posixOnly("a Unix socket") }, async () => {
    await using folder = await createTemporaryDirectory();
    const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    const connected = Promise.withResolvers<void>();
    await using server = createServer((socket) => {
      socket.resume();
      connected.resolve();
    }).listen(folder.join("mute.sock"));
    await once(server, "listening");
    const after: typeof runtime.timers.after = (_ms, run) => {
      void connected.promise.then(run);
      return { cancel: () => {} };
    };
    const removed = removeContainers("c", {
      runtime: { ...runtime, timers: { ...runtime.timers, after } },
      environment: { DOCKER_HOST: `unix://${folder.join("mute.sock")}` },
      localUser: { name: "me", home: folder.path },
      acceptHostKey: async () => false,
    });
    await assert.rejects(removed, { code: "SL-CONTAINER-ENGINE", message: /ETIMEDOUT/ });
  });

  it("must present the host key in known_hosts if it is on another machine", async () => {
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
  const node = {
    name: "node2",
    address: "127.0.0.2",
    ports: [2181, 6627].map((port) => ({ inner: port, outer: port })),
  };
  const desired = { cluster: "c", node, home: "/home", limits: { memoryBytes: 1e9, cpus: 0.5 }, networkId: "1" };
  const { HostConfig, Cmd } = buildContainerConfig(desired, "i:1");
  const there = {
    Id: "1",
    State: { Status: "running", Running: true, Paused: false },
    Config: { Image: "i:0", Labels: {}, Cmd },
    HostConfig,
    NetworkSettings: { Networks: { "storm-lab-c": { IPAddress: "172.18.0.2" } } },
  } as unknown as ContainerFacts;
  const listDifferences = (changes: object, facts: object = {}) =>
    listConfigDifferences({ ...desired, ...changes }, { ...there, ...facts }).map(({ en }) => en);

  it("has no differences from the spec that it was created from", () => {
    assert.deepEqual(listDifferences({}), []);
  });

  it("differs from the spec if it lacks the Java that is needed", () => {
    const copied = { javaHome: "/jdk", servers: new Map() };
    assert.deepEqual(listDifferences({ copied }), ["Java"]);
    const Config = { Image: "i:0", Cmd, Labels: buildContainerConfig({ ...desired, copied }, "i:1").Labels };
    assert.deepEqual(listDifferences({ copied }, { Config }), []);
    assert.deepEqual(listDifferences({ copied: { ...copied, javaVersion: 25 } }, { Config }), ["Java"]);
    assert.deepEqual(listDifferences({}, { Config }), []);
  });

  it("differs from the spec if its image or mounts do", () => {
    assert.deepEqual(listDifferences({ userImage: { id: "sha256:1" } }), ["image"]);
    assert.deepEqual(listDifferences({ mounts: ["/a:/b"] }), ["mounts"]);
  });

  it("differs from the spec if its ports, limits or network do", () => {
    assert.deepEqual(listDifferences({ node: { ...node, address: "127.0.0.3" } }), ["ports"]);
    assert.deepEqual(listDifferences({ node: { ...node, ports: node.ports.slice(1) } }), ["ports"]);
    assert.deepEqual(listDifferences({ limits: { memoryBytes: 1e9 } }), ["processors"]);
    assert.deepEqual(listDifferences({ limits: { cpus: 0.5 } }), ["memory"]);
    assert.deepEqual(listDifferences({}, { NetworkSettings: { Networks: {} } }), ["network"]);
  });

  it("differs from the spec if its network has been removed, even if there is a new one of that name", () => {
    const NetworkSettings = { Networks: { "storm-lab-c": { NetworkID: "old" } } };
    assert.deepEqual(listDifferences({ networkId: null }), ["network"]);
    assert.deepEqual(listDifferences({ networkId: "new" }, { NetworkSettings }), ["network"]);
    assert.deepEqual(listDifferences({ networkId: "old" }, { NetworkSettings }), []);
  });
});

describe("the output of a remote program", () => {
  it("starts after the line with its process group, however it is chunked", async () => {
    const lines: string[] = [];
    const output = new ProgramOutput({ onLine: (line) => lines.push(line) });
    const bytes = Buffer.from("hello from .profile\nstorm-lab runs it in 4711\nfirst\n汉字");
    for (const byte of bytes) output.stdout(Uint8Array.of(byte));
    output.stderr(Buffer.from("12\n"));
    assert.deepEqual(output.end(), { stdout: "first\n汉字", stderr: "12\n" });
    assert.deepEqual(lines, ["first", "汉字"]);
    assert.equal(await output.group, "4711");
  });
});

/** Returns what the error says when no engine answers: what, why and the hint. */
function explainFailure(home: string, environment: Record<string, string>): Promise<string> {
  const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
  const access = { runtime, environment, localUser: { name: "me", home }, acceptHostKey: async () => false };
  return removeContainers("c", access).then(
    () => assert.fail("an engine has answered"),
    ({ message, why, hint }: Error & { why: string; hint: string }) => `${message}\n${why}\n${hint}`,
  );
}
