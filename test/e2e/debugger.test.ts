/** Attaches to `local --debugger` and to a worker of `submit --debugger`, with the protocol that editors speak. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { describe, it } from "node:test";
import { getDebuggerPort } from "../../src/storm/conf/index.ts";
import { accountsSkipped, asAccount } from "../kit/accounts.ts";
import { eventually, holdTimes, startProcess, timeouts, waitForOutput, withDeadline } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { components, wrapInModule } from "./topologies-page.ts";

/** How long a process stays at the breakpoint: longer than the timeouts of the supervisor and of the topology. */
const holdMs = holdTimes.short;
const portLine = /^(?!Debugger ).* 127\.0\.0\.1:(\d+)(?: \D*)?$/gm;
const inspectorLine = /^Debugger listening on ws:\/\/127\.0\.0\.1:(\d+)/;
const topology = wrapInModule(`
  const conf = { "topology.message.timeout.secs": 2, "storm-lab.executor.hang.secs": 2 };
  class Source extends Rows { ack() { console.log("is acked"); } }
  class Stop extends Print { execute(tuple) { debugger; } }
  builder.setSpout("words", new Source(["word"], [["storm"]]));
  builder.setBolt("stop", new Stop()).shuffleGrouping("words");`);

describe("a topology in TypeScript with --debugger", { concurrency: true }, () => {
  it("waits in a local run, and completes after a breakpoint", async () => {
    await using lab = await createHome();
    await using local = lab.start(["local", "topology.ts", "--debugger", "--workers", "2"]);
    const [, port = ""] = await local.waitForLine(portLine, timeouts.process);
    await hold([port]);
    await local.assertExit(0, timeouts.command);
    assert.match(local.stdout, /is acked/);
    assert.doesNotMatch(local.stderr, /\bexecute\b.* \d+ |SL-EXECUTOR-HANGS/);
  });

  it("keeps its secret from other accounts, and lets the owner attach again", { skip: accountsSkipped }, async () => {
    await using lab = await createHome();
    await using local = lab.start(["local", "topology.ts", "--debugger", "--until", "ctrl-c"]);
    const [, port = ""] = await local.waitForLine(portLine, timeouts.process);
    const [, inner = ""] = await local.waitForLine(inspectorLine, timeouts.process);
    const [setpriv, ...account] = asAccount(65_534);
    const ask = (at: string) =>
      waitForOutput(
        startProcess(setpriv, [...account, "sh", "-c", `curl -s 127.0.0.1:${at}/json/list; :`]),
        timeouts.process,
      );
    for (const at of [port, inner]) assert.doesNotMatch(await ask(at), /ws:/);
    for (const _time of ["first", "second"]) {
      const socket = await attach(port, () => {});
      await withDeadline(once(socket, "message"), timeouts.response, "a response");
      socket.close();
      await once(socket, "close");
    }
  });

  it("exits on Ctrl-C while no debugger is attached", async () => {
    await using lab = await createHome();
    await using local = lab.start(["local", "topology.ts", "--debugger"]);
    await local.waitForLine(portLine, timeouts.process);
    local.signal("SIGINT");
    await local.exit(timeouts.reaction);
  });

  it("reports that a worker's port is in use, and waits on that port once it is free", async () => {
    await using lab = await createHome();
    await writeFile(lab.directory.join("small.yaml"), "name: classroom\nsupervisors: { count: 1, slots: 1 }\n");
    await lab.up("--file", "small.yaml", "--zookeeper", "1");
    const [, slot] = /^supervisor.slots.ports:\D*(\d+)/m.exec(await lab.log("node2/conf/storm.yaml")) ?? [];
    const port = getDebuggerPort(Number(slot));
    {
      await using holder = createServer().listen(port, "127.0.0.1");
      await once(holder, "listening");
      await lab.run(["submit", "topology.ts", "--debugger"]);
      await lab.runUntilMatch(["status"], new RegExp(`^[✗⚠] .*127.0.0.1:${port}\\b`, "m"));
    }
    await hold([String(port)]);
  });

  it("still acks its tuple after a long pause at a breakpoint on a cluster", async () => {
    await using lab = await createHome();
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    const printed = await lab.run(["submit", "topology.ts", "--debugger", "-c", "topology.workers=2"]);
    const ports = listPorts(printed);
    assert.equal(ports.length, 2);
    await hold(ports);
    await lab.runUntilMatch(["logs", "example"], /is acked/);
  });
});

function listPorts(printed: string): string[] {
  // Each port is also in the command that attaches to it.
  return [...new Set([...printed.matchAll(portLine)].map(([, port = ""]) => port))];
}

async function createHome(): Promise<ClusterHome> {
  const lab = await createClusterHome();
  await writeFile(lab.directory.join("components.ts"), components);
  await writeFile(lab.directory.join("topology.ts"), topology);
  return lab;
}

/** Lets the processes run until one pauses, and detaches after `holdMs`. */
async function hold(ports: readonly string[]): Promise<void> {
  const paused = Promise.withResolvers<void>();
  const sockets = await Promise.all(ports.map((port) => attach(port, paused.resolve)));
  await withDeadline(paused.promise, timeouts.command, "the breakpoint");
  const closed = Promise.race(sockets.map((socket) => once(socket, "close")));
  await assert.rejects(withDeadline(closed, holdMs, "the end of a process"));
  for (const socket of sockets) socket.close();
}

async function attach(port: string, onPaused: () => void): Promise<WebSocket> {
  const list = () => fetch(`http://127.0.0.1:${port}/json`).catch(() => undefined);
  const response = await eventually(list, timeouts.command, "the debugger's port");
  const [target] = (await response.json()) as [{ webSocketDebuggerUrl: string }];
  const socket = new WebSocket(target.webSocketDebuggerUrl);
  await once(socket, "open");
  socket.addEventListener("message", ({ data }) => JSON.parse(data).method === "Debugger.paused" && onPaused());
  for (const [id, method] of ["Debugger.enable", "Runtime.runIfWaitingForDebugger"].entries())
    socket.send(JSON.stringify({ id, method }));
  return socket;
}
