/**
 * Tests how the containers of a cluster reach each other and this machine, and how they are found again.
 * It works for every engine.
 */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { after, before, it } from "node:test";
import { type Host, openContainers, removeContainers } from "../../provision/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { provideMirror, sharedLabHome } from "../kit/conda.ts";
import { createTemporaryDirectory, eventually, startProcess, timeouts, withDeadline } from "../kit/index.ts";
import { startSshServer } from "../kit/ssh-server.ts";
import { type ContainerEngine, type EngineKind, startContainerEngine } from "./container-engine.ts";

const home = "/export/server/storm-lab";
const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const localUser = { name: "me", home: "/nonexistent" };
const limits = { memoryBytes: 256 * 1024 * 1024, cpus: 1 };
const server =
  'require("http").createServer((_, answer) => answer.end(os.hostname())).listen(8080, () => console.log("up"))';
const buildFetchScript = (address: string) =>
  `fetch("http://${address}/").then((answer) => answer.text()).then(console.log)`;

export function describeNodesInContainers(kind: EngineKind): void {
  let engine: ContainerEngine;
  before(async () => {
    await provideMirror(["image"]);
    engine = await startContainerEngine(kind);
  });
  after(() => engine?.[Symbol.asyncDispose]());

  const createAccess = () => ({
    runtime,
    environment: engine.environment,
    localUser,
    acceptHostKey: async () => false,
  });

  /** `at` is the address on which node1's ports are published. `changes` overrides other options. */
  const open = async ({ cluster = "c1", at = "127.0.0.1", changes = {} } = {}): Promise<[Host, Host]> => {
    const nodes = [
      { name: "node1", address: at, ports: [{ inner: 8080, outer: 8081 }] },
      { name: "node2", address: "127.0.0.9", ports: [] },
    ];
    const options = {
      ...createAccess(),
      cluster,
      home,
      nodes,
      limits,
      labHome: sharedLabHome,
      mounts: [`${process.execPath}:/node:ro`],
      ...changes,
    };
    const [node1, node2] = await openContainers(options);
    return [must(node1, "node1"), must(node2, "node2")];
  };
  const remove = (cluster: string, options = {}): Promise<void> =>
    removeContainers(cluster, { ...createAccess(), ...options });
  const docker = async (...args: string[]): Promise<string> => {
    await using client = startProcess("docker", args, { env: engine.environment });
    await client.assertExit(0, timeouts.command);
    return client.stdout.trim();
  };
  const runOnHost = async (host: Host, ...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await host.run(args);
    assert.equal(code, 0, stderr);
    return stdout.trim();
  };

  it("resolve each other by name, and their published ports are reachable from this machine", async () => {
    const [node1, node2] = await open();
    const up = Promise.withResolvers<string>();
    const ending = new AbortController();
    const serving = node1.run(["/node", "-e", server], { signal: ending.signal, onLine: up.resolve });
    serving.catch(up.reject);
    await withDeadline(up.promise, timeouts.command, "the server in node1");
    assert.equal(await runOnHost(node2, "/node", "-e", buildFetchScript(`${node1.address}:8080`)), "node1");
    await using client = engine.startInside(process.execPath, ["-e", buildFetchScript("127.0.0.1:8081")]);
    await client.assertExit(0, timeouts.command);
    assert.equal(client.stdout, "node1\n");
    ending.abort();
    await assert.rejects(serving);
  });

  it("are reached over SSH when DOCKER_HOST is an ssh address", async () => {
    await using server = await startSshServer();
    await using folder = await createTemporaryDirectory();
    await mkdir(folder.join(".ssh"));
    await writeFile(folder.join(".ssh", "known_hosts"), server.known);
    // The server runs Docker's own client, which relays to the engine.
    process.env.DOCKER_HOST = engine.environment.DOCKER_HOST;
    try {
      const there = { DOCKER_HOST: `ssh://me@127.0.0.1:${server.port}` };
      await removeContainers("none", {
        ...createAccess(),
        environment: there,
        localUser: { name: "me", home: folder.path },
      });
    } finally {
      delete process.env.DOCKER_HOST;
    }
  });

  it("have the configured memory limit", async () => {
    const [node1] = await open();
    const files = "cat /sys/fs/cgroup/memory/memory.limit_in_bytes /sys/fs/cgroup/memory.max 2>/dev/null";
    assert.equal((await node1.run(["sh", "-c", files])).stdout.trim(), String(limits.memoryBytes));
  });

  it("are not restarted when they already match the configuration", async () => {
    const before = await docker("ps", "--quiet", "--no-trunc");
    const started = await docker("inspect", "--format", "{{.State.StartedAt}}", ...before.split("\n"));
    await open();
    assert.equal(await docker("ps", "--quiet", "--no-trunc"), before);
    assert.equal(await docker("inspect", "--format", "{{.State.StartedAt}}", ...before.split("\n")), started);
  });

  it("stop gracefully, are reported as lost, and restart with their data", async () => {
    const [node1] = await open();
    const up = Promise.withResolvers<string>();
    const script = "trap 'echo in order >\"$STORM_LAB_HOME/end\"; exit 0' TERM; echo up; while :; do sleep 0.1; done";
    const running = node1.run(["sh", "-c", script], { onLine: up.resolve });
    running.catch(up.reject);
    await withDeadline(up.promise, timeouts.command, "a program in node1");
    await docker("stop", "storm-lab-c1-node1");
    assert.equal((await running).code, 0);
    await assert.rejects(node1.run(["true"]), { code: "SL-HOST-LOST" });
    const [again] = await open();
    assert.equal(await runOnHost(again, "cat", `${again.home}/end`), "in order");
  });

  it("are resumed when they were paused", async () => {
    await docker("pause", "storm-lab-c1-node1");
    const [node1] = await open();
    assert.equal(await runOnHost(node1, "echo", "on"), "on");
  });

  it("reap orphaned processes", async () => {
    const [node1] = await open();
    const orphan = await runOnHost(node1, "sh", "-c", "(sleep 0.01 >/dev/null & echo $!)");
    const gone = `while kill -0 ${orphan} 2>/dev/null; do sleep 0.01; done`;
    await withDeadline(node1.run(["sh", "-c", gone]), timeouts.command, "the end of an orphan");
  });

  it("leave no process of the engine behind for a program that has ended", async () => {
    const [node1] = await open();
    const countMonitors = async () => (await engine.listProcesses()).filter((name) => name === "conmon").length;
    const before = await countMonitors();
    for (let run = 0; run < 5; run++) await runOnHost(node1, "true");
    await eventually(async () => (await countMonitors()) <= before || undefined, timeouts.process, "conmon to end");
  });

  it("have Python with its standard library", async () => {
    const [node1] = await open();
    const script = "import json, logging, sqlite3, ssl, zlib; print(json.dumps(['词']))";
    assert.equal(await runOnHost(node1, "python3", "-c", script), '["\\u8bcd"]');
    const data =
      "import ssl, zoneinfo; print(zoneinfo.ZoneInfo('Asia/Shanghai'), ssl.create_default_context().get_ca_certs() != [])";
    assert.equal(await runOnHost(node1, "python", "-c", data), "Asia/Shanghai True");
  });

  it("have every library that their programs and Python's modules need", async () => {
    const [node1] = await open();
    const script = `for file in /usr/bin/* /usr/lib/python3.*/lib-dynload/*; do
      LD_TRACE_LOADED_OBJECTS=1 /lib64/ld-linux-x86-64.so.2 "$file" 2>/dev/null || :
    done`;
    const libraries = await runOnHost(node1, "sh", "-c", script);
    assert.match(libraries, /libsqlite3/);
    assert.deepEqual(libraries.match(/.*not found/g), null);
  });

  it("keep an image that contains this machine's servers for as long as their data exists", async () => {
    const place = { cluster: "old", at: "127.0.0.5" };
    const getId = () => docker("inspect", "--format", "{{.Id}}", "storm-lab-old-node1");
    const assertServer = async (changes: object) => {
      const [node1] = await open({ ...place, changes });
      assert.equal(await runOnHost(node1, "mariadbd", "copied"), "copied");
    };
    await assertServer({ copied: { servers: new Map([["mariadbd", "/bin/echo"]]) } });
    const first = await getId();
    await assertServer({});
    assert.equal(await getId(), first);
    await assertServer({ limits: {} });
    assert.notEqual(await getId(), first);
    await remove("old", { keepData: true });
    await assertServer({});
    await remove("old");
    assert.equal(await docker("images", "--quiet", "localhost/storm-lab-kept"), "");
  });

  it("are recreated when their configuration changes, and keep their data", async () => {
    const [node1] = await open();
    const up = Promise.withResolvers<string>();
    const script = "trap 'echo once more >\"$STORM_LAB_HOME/end\"; exit 0' TERM; echo up; while :; do sleep 0.1; done";
    const running = node1.run(["sh", "-c", script], { onLine: up.resolve });
    running.catch(up.reject);
    await withDeadline(up.promise, timeouts.command, "a program in node1");
    const [again] = await open({ at: "127.0.0.2" });
    await Promise.allSettled([running]);
    assert.equal(await runOnHost(again, "cat", `${home}/end`), "once more");
    const ports = await docker("inspect", "--format", "{{json .HostConfig.PortBindings}}", "storm-lab-c1-node1");
    assert.match(ports, /"127\.0\.0\.2"/);
  });

  it("fail with SL-CONTAINER-PORT on another cluster's port, and start on another address", async () => {
    await assert.rejects(open({ cluster: "c2", at: "127.0.0.2" }), { code: "SL-CONTAINER-PORT" });
    const [node1] = await open({ cluster: "c2", at: "127.0.0.3" });
    assert.equal(await runOnHost(node1, "hostname"), "node1");
    await remove("c2");
  });

  it("are created only once by two concurrent calls", async () => {
    const at = "127.0.0.4";
    const [[one], [other]] = await Promise.all([open({ cluster: "c3", at }), open({ cluster: "c3", at })]);
    assert.equal(await runOnHost(one, "/node", "-p", "os.hostname()"), "node1");
    assert.equal(await runOnHost(other, "/node", "-e", 'dns.lookup("node2", (error) => console.log(error))'), "null");
    assert.equal((await docker("ps", "--quiet", "--filter", "label=storm-lab.cluster=c3")).split("\n").length, 2);
    await Promise.all([remove("c3"), remove("c3")]);
  });

  it("are removed with their data kept, or completely", async () => {
    await remove("c1", { keepData: true });
    const [node1] = await open();
    assert.equal(await runOnHost(node1, "cat", `${node1.home}/end`), "once more");
    await remove("c1");
    await remove("c1");
    assert.equal(await docker("ps", "--all", "--quiet"), "");
    assert.equal(await docker("volume", "ls", "--quiet"), "");
    assert.equal(await docker("network", "ls", "--quiet", "--filter", "label=storm-lab.cluster"), "");
    assert.equal(await docker("images", "--quiet", "--all"), "");
  });
}
