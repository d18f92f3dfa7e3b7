/** Tests how containers are created, replaced and removed, using a fake of Docker's HTTP API. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { describe, it, type TestContext } from "node:test";
import {
  findMissingContainers,
  makeContainers,
  reachContainer,
  removeContainers,
  wakeContainer,
} from "../../../provision/hosts/containers/containers.ts";
import { type ContainerConfig, Engine } from "../../../provision/hosts/containers/engine.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory, posixOnly } from "../../kit/index.ts";

type Response = readonly [status: number, body?: unknown];

const name = "storm-lab-c-node1";

/** An engine with one cluster, and with the image `mine`. */
class FakeEngine {
  readonly containers = new Map<string, { Config: ContainerConfig; State: { Running: boolean; Paused: boolean } }>();
  readonly volumes = new Set<string>();
  readonly networks = new Set<string>();
  /** The containers that were stopped gracefully. */
  readonly stopped: string[] = [];
  isPortTaken = false;
  /** Whether another command removes a volume first. The response is that of Podman. */
  isVolumeContended = false;
  /** The result of each program run in a container. */
  result = { code: 0, stdout: "" };
  /** The standard input that the programs received. */
  input = "";

  respond(method: string, { pathname, searchParams }: URL, body: ContainerConfig & { Name: string }): Response {
    const [, kind, id = "", action = method] = pathname.split("/");
    if (kind === "images" && id !== "json") return id === "mine" ? [200, { Id: id, Config: {} }] : [404];
    if (kind === "volumes" || kind === "networks") {
      if (method === "POST") this[kind].add(body.Name);
      if (method === "DELETE" && kind === "volumes" && this.isVolumeContended && this.volumes.delete(id))
        return [500, { message: `no volume with name ${id} found in database: no such volume` }];
      if (method === "DELETE") return [this[kind].delete(id) ? 204 : 404];
      const rows = [...this[kind]].map((Name) => ({ Name, Id: Name }));
      return [200, kind === "volumes" ? { Volumes: rows } : rows];
    }
    if (kind !== "containers") return [200, []];
    if (id === "json")
      return [
        200,
        [...this.containers].flatMap(([Id, { State }]) =>
          State.Running || searchParams.get("all") === "true" ? { Id } : [],
        ),
      ];
    if (id !== "create") return this.#respondForContainer(id, action, searchParams.get("force") === "true");
    const created = searchParams.get("name") ?? "";
    if (this.containers.has(created)) return [409, { message: "the name is already in use" }];
    this.containers.set(created, { Config: body, State: { Running: false, Paused: false } });
    return [201];
  }

  #respondForContainer(Id: string, action: string, isForced: boolean): Response {
    const container = this.containers.get(Id);
    if (container === undefined) return [404];
    const {
      Config: { HostConfig, NetworkingConfig },
      State,
    } = container;
    if (action === "json")
      return [200, { ...container, Id, HostConfig, NetworkSettings: { Networks: NetworkingConfig?.EndpointsConfig } }];
    if (action === "start" && this.isPortTaken) return [500, { message: "port is already allocated" }];
    if (action === "DELETE" && State.Running && !isForced) return [409];
    if (action === "DELETE") this.containers.delete(Id);
    if (action === "stop") this.stopped.push(Id);
    container.State = { Running: action !== "stop", Paused: false };
    return [204];
  }
}

async function setUp(context: TestContext) {
  const stack = new AsyncDisposableStack();
  context.after(() => stack.disposeAsync());
  const folder = stack.use(await createTemporaryDirectory());
  const engine = new FakeEngine();
  const server = createServer((request, response) => {
    void text(request).then((json) => {
      const [status, body = {}] = engine.respond(
        request.method ?? "",
        new URL(request.url ?? "", "http://localhost"),
        JSON.parse(json || "{}"),
      );
      response.writeHead(status, { connection: "close" }).end(JSON.stringify(body));
    });
  });
  await once(stack.use(server).listen(folder.join("s")), "listening");
  const execute: Engine["execute"] = async (_id, _argv, _env, output) => {
    const { promise: outputEnded, resolve } = Promise.withResolvers<void>();
    output.stdout(Buffer.from(engine.result.stdout));
    const write = async (bytes: Uint8Array) => {
      engine.input += Buffer.from(bytes).toString();
    };
    return { write, endInput: resolve, close: resolve, outputEnded, exitCode: async () => engine.result.code };
  };
  context.mock.method(Engine.prototype, "execute", execute);
  const options = {
    runtime: createRealRuntime({ name: "test", self: { command: [] }, level: "error" }),
    environment: { DOCKER_HOST: `unix://${folder.join("s")}` },
    localUser: { name: "me", home: folder.path },
    acceptHostKey: async () => false,
    cluster: "c",
    home: "/home",
    labHome: folder.path,
    image: "mine",
    nodes: [{ name: "node1", address: "127.0.0.1", ports: [{ inner: 6627, outer: 6627 }] }],
  };
  await makeContainers(options);
  return {
    engine,
    options,
    setState: (State: object) => Object.assign(engine.containers.get(name)?.State ?? {}, State),
    plan: async (changes = {}) =>
      (await findMissingContainers({ ...options, ...changes })).flatMap(({ what, isNew, isReplaced }) => [
        what.en,
        { isNew, isReplaced },
      ]),
  };
}

describe("a node's container", { skip: posixOnly("the socket of an engine") }, () => {
  it("is replaced gracefully when its limits change, but not for an image that is missing or lacks a tool", async (context) => {
    const { engine, options, plan } = await setUp(context);
    const changed = { ...options, limits: { cpus: 1 } };
    assert.deepEqual(await plan(changed), [
      "recreate its container with different processors; its data is kept",
      { isNew: false, isReplaced: true },
    ]);
    await assert.rejects(plan({ image: "missing" }), { code: "SL-CONTAINER-IMAGE" });
    engine.result.stdout = "tar\n";
    await assert.rejects(makeContainers(changed), { code: "SL-CONTAINER-IMAGE" });
    assert.deepEqual([await plan(), [...engine.containers.keys()]], [[], [name]]);
    engine.result.stdout = "";
    await makeContainers(changed);
    assert.deepEqual([await plan(changed), engine.stopped], [[], [name]]);
  });

  it("counts as lost while paused or stopped, and is resumed unless its port is in use", async (context) => {
    const { engine, options, plan, setState } = await setUp(context);
    for (const state of [{ Paused: true }, { Running: false }]) {
      setState(state);
      await assert.rejects(reachContainer(options, "node1"), { code: "SL-HOST-LOST" });
      assert.equal((await plan())[0], "start its container");
      await wakeContainer(options, "c", "node1");
      await reachContainer(options, "node1");
    }
    await assert.rejects(wakeContainer(options, "c", "node2"), { code: "SL-HOST-LOST" });
    setState({ Running: false });
    engine.isPortTaken = true;
    await assert.rejects(wakeContainer(options, "c", "node1"), { code: "SL-CONTAINER-PORT" });
  });

  it("is removed with its network, and with its volume unless the data is kept", async (context) => {
    const { engine, options, plan, setState } = await setUp(context);
    setState({ Running: false });
    await removeContainers("c", { ...options, keepData: true });
    assert.deepEqual(
      [engine.networks.size, await plan()],
      [0, ["create its container", { isNew: false, isReplaced: false }]],
    );
    await removeContainers("c", options);
    assert.deepEqual(await plan(), ["create its container", { isNew: true, isReplaced: false }]);
  });

  it("is removed without an error while another command removes its volume", async (context) => {
    const { engine, options } = await setUp(context);
    assert.equal(engine.volumes.size, 1);
    engine.isVolumeContended = true;
    await removeContainers("c", options);
    assert.deepEqual([engine.containers.size, engine.networks.size, engine.volumes.size], [0, 0, 0]);
  });

  it("passes input to a program, and distinguishes its exit code from a signal and from the container stopping", async (context) => {
    const { engine, options, setState } = await setUp(context);
    const host = await reachContainer(options, "node1");
    for (const [code, expected] of [
      [128, 128],
      [130, 130],
      [160, 160],
      [137, null],
    ] as const) {
      engine.result.code = code;
      assert.equal((await host.run(["cat"], { input: "a" })).code, expected);
    }
    assert.equal(engine.input, "aaaa");
    await assert.rejects(host.run(["cat"], { signal: AbortSignal.abort() }), { code: "SL-HOST-INTERRUPTED" });
    setState({ Running: false });
    await assert.rejects(host.run(["cat"]), { code: "SL-HOST-LOST" });
  });
});
