/**
 * Runs `storm-lab zookeeper ensemble` from a shell, and checks the tutorial's folders, the real processes,
 * and that nothing is left behind.
 */

import assert from "node:assert/strict";
import { readdir, readFile, stat } from "node:fs/promises";
import { createServer } from "node:net";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  findFreeBlock,
  findListeningSockets,
  type RunningProcess,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../kit/index.ts";

const plain = { NO_COLOR: "1", FORCE_COLOR: undefined, STORM_LAB_VERBOSE: undefined, STORM_LAB_OUTPUT: undefined };

interface Server {
  readonly id: number;
  readonly role: string;
  readonly pid: number | null;
  readonly client: number;
  readonly quorum: number;
  readonly election: number;
  readonly dataDir: string;
}

function startEnsemble(directory: TemporaryDirectory, ...args: string[]): RunningProcess {
  return startStormLab(["zookeeper", "ensemble", ...args, "--dir", directory.path], { env: plain });
}

async function runForServers(directory: TemporaryDirectory, ...args: string[]): Promise<readonly Server[]> {
  await using child = startEnsemble(directory, ...args, "-o", "json");
  await child.assertExit(0, timeouts.command);
  return JSON.parse(child.stdout);
}

function listRoles(list: readonly Server[]): string[] {
  return list.map(({ role }) => role).sort();
}

async function runZk(port: number | undefined, ...args: string[]): Promise<string> {
  await using child = startStormLab(["zk", ...args, "--server", `127.0.0.1:${port}`], { env: plain });
  await child.assertExit(0, timeouts.command);
  return child.stdout;
}

function isRunning(pid: number | null): boolean {
  if (pid === null) return false;
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

async function waitUntilGone(list: readonly Server[]): Promise<void> {
  await eventually(
    () => (list.some(({ pid }) => isRunning(pid)) ? undefined : true),
    timeouts.command,
    "the servers to be gone",
  );
}

/** The tests use the same ports, one after the other. */
const base = String(await findFreeBlock());
const small = ["--tick-time", "500"] as const;

describe("storm-lab zookeeper ensemble", () => {
  it("writes the tutorial's folders, serves in the background, loses and regains a server, keeps its data", async () => {
    await using directory = await createTemporaryDirectory();
    const first = await runForServers(directory, "--servers", "3", "--port-base", base, "--background", ...small);
    try {
      assert.deepEqual(listRoles(first), ["follower", "follower", "leader"]);
      const port = Number(base);
      for (const [index, server] of first.entries()) {
        const id = index + 1;
        const dataDir = directory.join("zk-data", `800${id}`, "data");
        const { pid, role, ...rest } = server;
        const ports = { client: port + id, quorum: port + 10 + id, election: port + 20 + id };
        assert.deepEqual(rest, { id, dataDir, ...ports }, role);
        assert.ok(isRunning(pid));
        const sockets = findListeningSockets(pid ?? 0);
        assert.deepEqual(
          sockets.filter(({ isLoopback }) => !isLoopback),
          [],
          "other machines do not get in",
        );
        if (process.platform === "linux") assert.ok(sockets.some((socket) => socket.port === server.client));
        assert.equal(await readFile(`${dataDir}/myid`, "utf8"), `${id}\n`);
        assert.equal(await readFile(`${dataDir}/zookeeper_server.pid`, "utf8"), `${pid}\n`);
        const config = await readFile(directory.join("zk-cluster", `800${id}`, "conf", "zoo.cfg"), "utf8");
        for (const one of first)
          assert.ok(config.includes(`\nserver.${one.id}=127.0.0.1:${one.quorum}:${one.election}\n`));
        assert.ok(config.includes(`\ndataDir=${dataDir}\ndataLogDir`) || config.includes(`\ndataDir=${dataDir}\n`));
        assert.ok(config.includes(`\nclientPort=${server.client}\n`));
        assert.deepEqual(await readdir(directory.join("zk-data", `800${id}`)), ["data", "log"]);
      }
      await runZk(first[0]?.client, "create", "/kept", "over everything");
      const stopped = await runForServers(directory, "stop", "3");
      assert.deepEqual([stopped[2]?.role, stopped[2]?.pid], ["stopped", null]);
      assert.deepEqual(listRoles(await runForServers(directory, "start", "3")), ["follower", "follower", "leader"]);
      assert.equal(await runZk(first[2]?.client, "get", "/kept"), "over everything\n");
      const down = await runForServers(directory, "stop");
      assert.deepEqual(listRoles(down), ["stopped", "stopped", "stopped"]);
      await waitUntilGone(first);
      const again = await runForServers(directory, "--servers", "3", "--port-base", base, "--background");
      assert.deepEqual(listRoles(again), ["follower", "follower", "leader"]);
      assert.equal(await runZk(again[0]?.client, "get", "/kept"), "over everything\n");
      assert.deepEqual(await runForServers(directory, "status"), again);
    } finally {
      await runForServers(directory, "stop");
    }
  });

  it("runs in the foreground, prints role changes, and stops its servers on Ctrl-C", async () => {
    await using directory = await createTemporaryDirectory();
    const args = ["--servers", "3", "--port-base", base, ...small];
    await using front = startEnsemble(directory, ...args);
    await front.waitForLine(textPattern(commandTexts.leader, { id: /\d/ }), timeouts.command);
    await front.waitForLine(textPattern(commandTexts.ctrlCStops), timeouts.command);
    const running = await runForServers(directory, "status");
    const leader = running.find(({ role }) => role === "leader");
    await runForServers(directory, "stop", String(leader?.id));
    await front.waitForLine(textPattern(commandTexts.serverIsStopped, { id: `${leader?.id}` }), timeouts.command);
    const next = await eventually(
      async () => (await runForServers(directory, "status")).find(({ role }) => role === "leader"),
      timeouts.command,
      "another leader",
    );
    await front.waitForLine(textPattern(commandTexts.leader, { id: next.id }), timeouts.command);
    front.signal("SIGINT");
    await front.assertExit(130, timeouts.command);
    await waitUntilGone(running);
  });

  it("leaves no server running when it is killed in the foreground", async () => {
    await using directory = await createTemporaryDirectory();
    await using front = startEnsemble(directory, "--servers", "1", "--port-base", base, ...small);
    await front.waitForLine(textPattern(commandTexts.standalone, { id: 1 }), timeouts.command);
    const running = await runForServers(directory, "status");
    await front.kill();
    await waitUntilGone(running);
  });

  it("writes a zkServer.sh that starts, shows and stops its server alone", async () => {
    await using directory = await createTemporaryDirectory();
    await runForServers(directory, "--servers", "1", "--port-base", base, "--background", ...small);
    await runForServers(directory, "stop");
    const script = directory.join("zk-cluster", "8001", "bin", "zkServer.sh");
    assert.equal((await stat(script)).mode & 0o111, 0o111);
    const runForOutput = async (subcommand: string, code: number): Promise<string> => {
      await using child = startProcess(script, [subcommand], { cwd: "/" });
      await child.assertExit(code, timeouts.command);
      return child.stdout;
    };
    try {
      assert.match(await runForOutput("status", 1), /Error contacting service\. It is probably not running\./);
      assert.match(await runForOutput("start", 0), /Starting zookeeper \.\.\. STARTED/);
      assert.match(await runForOutput("start", 1), /already running as process \d+/);
      const isKnown = async () =>
        listRoles(await runForServers(directory, "status")).join() === "standalone" || undefined;
      await eventually(isKnown, timeouts.command, "the command to know that it serves");
      assert.match(await runForOutput("status", 0), /Mode: standalone/);
      assert.match(await runForOutput("start-foreground", 1), /already running as process \d+/);
      assert.match(await runForOutput("stop", 0), /Stopping zookeeper \.\.\. STOPPED/);
      await using front = startProcess(script, ["start-foreground"], { cwd: "/" });
      await front.waitForLine(textPattern(commandTexts.serves), timeouts.command);
      assert.deepEqual(listRoles(await runForServers(directory, "status")), ["standalone"]);
      await runForServers(directory, "stop");
      await front.assertExit(143, timeouts.command);
      assert.match(await runForOutput("stop", 0), /no zookeeper to stop/);
    } finally {
      await runForServers(directory, "stop");
    }
    assert.deepEqual(listRoles(await runForServers(directory, "status")), ["stopped"]);
  });

  it("rejects invalid args, busy ports and a missing or existing ensemble with a three-line error", async () => {
    await using directory = await createTemporaryDirectory();
    const expectRefused = async (code: number, pattern: RegExp, ...args: string[]): Promise<void> => {
      await using child = startEnsemble(directory, ...args);
      await child.assertExit(code, timeouts.command);
      assert.match(child.stderr, pattern);
      assert.equal(child.stderr.trimEnd().split("\n").length, 3, child.stderr);
    };
    await expectRefused(4, /SL-ZK-ENSEMBLE-NONE/, "status");
    await expectRefused(4, /SL-ZK-ENSEMBLE-NONE/, "start");
    await expectRefused(2, /SL-COMMAND-VALUE (?=.*--servers).*\W0\W/, "--servers", "0");
    await expectRefused(2, /SL-COMMAND-VALUE (?=.*--servers).*\Wten\W/, "--servers", "ten");
    await expectRefused(2, /SL-COMMAND-VALUE (?=.*--port-base).*\W80\W/, "--port-base", "80");
    const occupier = createServer().listen(Number(base) + 12);
    try {
      await expectRefused(
        5,
        new RegExp(`SL-ZK-PORT-BUSY .* ${Number(base) + 12}\\b(?=.*quorum).* 2\\b`),
        "--port-base",
        base,
        "--background",
      );
      assert.deepEqual(await readdir(directory.path), [], "nothing was written");
    } finally {
      await new Promise((closed) => occupier.close(closed));
    }
    await runForServers(directory, "--servers", "1", "--port-base", base, "--background", ...small);
    try {
      await expectRefused(5, /SL-ZK-ENSEMBLE-EXISTS/, "--servers", "3", "--port-base", base);
      await expectRefused(4, /SL-ZK-ENSEMBLE-NONE.* 2\b/, "stop", "2");
    } finally {
      await runForServers(directory, "stop");
    }
  });
});
