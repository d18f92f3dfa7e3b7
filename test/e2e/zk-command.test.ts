/** Tests `storm-lab zk …` from a shell, with a server of its own. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { openZooKeeper } from "../../src/zookeeper/index.ts";
import {
  createTemporaryDirectory,
  findFreePort,
  type RunningProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
} from "../kit/index.ts";
import { runtime, ZooKeeperProcess } from "./zookeeper-process.ts";

const plain = { NO_COLOR: "1", FORCE_COLOR: undefined, STORM_LAB_VERBOSE: undefined, STORM_LAB_OUTPUT: undefined };

describe("storm-lab zk", () => {
  let directory: TemporaryDirectory;
  let server: RunningProcess;
  let address = "";

  before(async () => {
    directory = await createTemporaryDirectory();
    const prepared = await ZooKeeperProcess.prepare(directory, [
      "4lw.commands.whitelist=*",
      "extendedTypesEnabled=true",
    ]);
    server = await prepared.waitUntilServing();
    address = `127.0.0.1:${prepared.clientPort}`;
  });
  after(async () => {
    await server[Symbol.asyncDispose]();
    await directory[Symbol.asyncDispose]();
  });

  function start(...args: string[]): RunningProcess {
    return startStormLab(["zk", ...args, "--server", address], { env: plain });
  }
  async function runText(...args: string[]): Promise<string> {
    await using child = start(...args);
    await child.assertExit(0, timeouts.process);
    assert.equal(child.stderr, "");
    return child.stdout;
  }
  async function runJson(...args: string[]): Promise<Record<string, unknown>> {
    return JSON.parse(await runText(...args, "-o", "json"));
  }
  /** Runs a failing command, and returns the code from its three-line error. */
  async function runForError(exitCode: number, ...args: string[]): Promise<string | undefined> {
    await using child = start(...args);
    await child.assertExit(exitCode, timeouts.process);
    assert.equal(child.stdout, "");
    assert.equal(child.stderr.trimEnd().split("\n").length, 3, child.stderr);
    return /SL-[A-Z-]+/.exec(child.stderr)?.[0];
  }

  it("finds ZooKeeper by the storm.yaml of its cluster", async () => {
    const [host, port] = address.split(":");
    const yaml = directory.join("storm.yaml");
    await writeFile(yaml, `storm.zookeeper.servers: ["${host}"]\nstorm.zookeeper.port: ${port}\n`);
    await using child = startStormLab(["zk", "ls", "/", "--config", yaml], { env: plain });
    await child.assertExit(0, timeouts.process);
    assert.equal(child.stdout, "zookeeper\n");
    await using word = startStormLab(["zk", "four-letter", "ruok", "--config", yaml], { env: plain });
    await word.assertExit(0, timeouts.process);
    assert.equal(word.stdout, "imok\n");
  });

  it("creates, lists, gets, sets and deletes nodes", async () => {
    assert.equal(await runText("create", "/a", "hello"), "/a\n");
    assert.equal(await runText("create", "-p", "/deep/er/node"), "/deep/er/node\n");
    assert.equal(await runText("create", "-s", "/a/n-", "1"), "/a/n-0000000000\n");
    assert.equal(await runText("create", "--container", "/box"), "/box\n");
    assert.equal(await runText("create", "--ttl", "60000", "/mortal"), "/mortal\n");
    assert.equal(await runText("ls", "/"), "a\nbox\ndeep\nmortal\nzookeeper\n");
    assert.equal(await runText("ls", "-R", "/deep"), "/deep\n/deep/er\n/deep/er/node\n");
    assert.deepEqual(await runJson("ls", "/a"), { path: "/a", children: ["n-0000000000"] });
    assert.equal(await runText("get", "/a"), "hello\n");
    assert.equal(await runText("set", "/a", "你好", "--expect-version", "0"), "/a version 1\n");
    assert.equal(await runText("get", "/a"), "你好\n");
    assert.equal(await runForError(2, "delete", "-r", "/deep"), "SL-CONFIRM");
    assert.equal(await runText("delete", "-r", "/deep", "--yes"), "deleted 3 nodes\n");
    assert.equal(await runText("delete", "/mortal"), "deleted /mortal\n");
  });

  /**
   * Runs the lines in the `zk` shell. Returns the output without empty lines and event headings, and the first line of
   * each error.
   */
  async function runScript(exitCode: number, ...lines: string[]): Promise<{ output: string[]; errors: string[] }> {
    await using child = startStormLab(["zk", "-server", address], { env: plain, input: lines.join("\r\n") });
    await child.assertExit(exitCode, timeouts.process);
    const output = child.stdout
      .split("\n")
      .filter((line) => !/^(WATCHER::|WatchedEvent state:SyncConnected type:None.*|)$/.test(line));
    return { output, errors: child.stderr.match(/(?<=^✗ ).*/gm) ?? [] };
  }

  it("reads commands from a pipe, in one session that ends with the shell", async () => {
    const script = [
      "create -e /mine x",
      "getEphemerals",
      "connect",
      "get /mine",
      "create -e /mine y",
      "quit",
      "create /never",
    ];
    assert.deepEqual(await runScript(0, ...script), {
      output: ["Created /mine", "[/mine]", "Created /mine"],
      errors: ["SL-ZK-NO-NODE Node does not exist: /mine"],
    });
    assert.deepEqual((await runScript(11, "get /never", "# a comment", "get /mine")).output, []);
  });

  it("accepts ZooKeeper 3.4's syntax, and checks a version given after the data", async () => {
    const { output, errors } = await runScript(
      0,
      "create /old one world:anyone:crwd",
      "create /old/child x",
      "get /old watch",
      "set /old never 7",
      "set /old 'two words' 0",
      "delete /old/child 7",
      "ls2 /old",
      "deleteall /",
      "delete -r -v 7 /old",
      "storm-lab zk get /old/child",
      "rmr /old",
    );
    assert.deepEqual(
      output.filter((line) => !/^(?!dataLength)\w+ = /.test(line)),
      [
        "Created /old",
        "Created /old/child",
        "one",
        "WatchedEvent state:SyncConnected type:NodeDataChanged path:/old",
        "[child]",
        "dataLength = 9",
        "x",
      ],
    );
    assert.deepEqual(
      errors.map((line) => line.replace(/ .* /, " ")),
      ["SL-ZK-BAD-VERSION /old", "SL-ZK-BAD-VERSION /old/child", "SL-ZK-BAD-ARGUMENTS /", "SL-ZK-BAD-VERSION /old"],
    );
  });

  it("forgets identities when the session ends, and continues after an error", async () => {
    const login = "addauth digest ada:pw";
    const mistakes = [
      "creat -e /x",
      'set /x "open',
      "ls / --server 127.0.0.1:1",
      "redo 99",
      "addauth moon x",
      "close",
      "ls /",
    ];
    const { output, errors } = await runScript(
      0,
      login,
      "create /secret s auth::r",
      ...mistakes,
      "connect",
      "get /secret",
      login,
      "get /secret",
    );
    assert.equal(output.at(-1), "s");
    assert.deepEqual(
      errors.map((line) => line.split(" ")[0]),
      ["SL-USAGE", "SL-USAGE", "SL-USAGE", "SL-COMMAND-VALUE", "SL-ZK-AUTH-FAILED", "SL-ZK-CLOSED", "SL-ZK-NO-AUTH"],
    );
  });

  it("accepts zkCli's syntax in a single command", async () => {
    await using ephemeral = startStormLab(["zk", "-server", address, "create", "-e", "/brief"], { env: plain });
    await ephemeral.assertExit(0, timeouts.process);
    assert.match(ephemeral.stderr, /shell.*storm-lab zk --server 127/);
    await runText("create", "/single", "x", "world:anyone:rw");
    assert.equal(await runText("getAcl", "/single"), "'world,'anyone\n: rw\n");
    assert.equal(await runForError(5, "set", "-v", "7", "/single", "y"), "SL-ZK-BAD-VERSION");
    assert.equal(await runForError(2, "history"), "SL-USAGE");
    await using watching = start("get", "-w", "/single");
    await watching.waitForLine(/^\S+ \/single$/, timeouts.process);
    await runText("set", "-v", "-1", "/single", "y");
    await watching.assertExit(0, timeouts.process);
    assert.equal(watching.stdout, "x\nNodeDataChanged /single\n");
  });

  it("prints a znode's stat in zkCli's format and as JSON", async () => {
    await runText("create", "/numbers", "12345");
    assert.match(
      await runText("stat", "/numbers"),
      /^cZxid = 0x[0-9a-f]+\nctime = .*\n(.*\n){7}dataLength = 5\nnumChildren = 0\n$/,
    );
    const { data, encoding, stat } = await runJson("get", "/numbers");
    assert.deepEqual([data, encoding], ["12345", "utf8"]);
    assert.deepEqual((stat as Record<string, unknown>).dataLength, 5);
    assert.deepEqual(await runJson("stat", "/numbers"), { path: "/numbers", stat });
    assert.match(await runText("get", "-s", "/numbers"), /^12345\ncZxid/);
  });

  it("decompresses gzipped data, and prints binary data as a hex dump", async () => {
    const writer = openZooKeeper(runtime, { servers: address });
    await writer.create("/packed", gzipSync("words"));
    await writer.create("/bytes", Buffer.from([0, 1, 65]));
    await writer.create("/none");
    await writer.close();
    assert.equal(await runText("get", "/packed"), "words\n");
    assert.deepEqual((await runJson("get", "/packed")).encoding, "gzip+utf8");
    assert.match(await runText("get", "--raw", "/packed"), /^00000000 {2}1f 8b 08 /);
    assert.match(await runText("get", "/bytes"), /^00000000 {2}00 01 41 +\.\.A\n$/);
    assert.equal((await runJson("get", "/bytes")).data, Buffer.from([0, 1, 65]).toString("base64"));
    assert.deepEqual((await runJson("get", "/none")).data, null);
    assert.equal(await runText("get", "/none"), "");
  });

  it("prints watch events as they occur", async () => {
    await runText("create", "/watched", "0");
    await using watching = start("watch", "-R", "-n", "3", "/watched");
    await watching.waitForLine(/^\S+ \/watched$/, timeouts.process);
    await runText("set", "/watched", "1");
    await runText("create", "/watched/child");
    await runText("delete", "/watched/child");
    await watching.assertExit(0, timeouts.process);
    assert.equal(watching.stdout, "NodeDataChanged /watched\nNodeCreated /watched/child\nNodeDeleted /watched/child\n");
    await using endless = start("watch", "/watched", "-o", "ndjson");
    await endless.waitForLine(/^\S+ \/watched$/, timeouts.process);
    await runText("set", "/watched", "2");
    await endless.waitForLine(/NodeDataChanged/, timeouts.process);
    endless.signal("SIGINT");
    await endless.assertExit(130, timeouts.process);
    assert.deepEqual(JSON.parse(endless.stdout), { type: "NodeDataChanged", path: "/watched" });
  });

  it("sends four-letter commands and prints their responses", async () => {
    assert.equal(await runText("four-letter", "ruok"), "imok\n");
    assert.match(await runText("four-letter", "srvr"), /^Zookeeper version: .*\n(.*\n)*Mode: standalone\n/);
    const { server: queried, word, answer } = await runJson("four-letter", "isro");
    assert.deepEqual([queried, word, answer], [address, "isro", "rw"]);
  });

  it("reports which of several servers does not respond", async () => {
    const nobody = `127.0.0.1:${await findFreePort()}`;
    const servers = `${nobody},${address}`;
    await using child = startStormLab(["zk", "four-letter", "ruok", "--server", servers], { env: plain });
    await child.assertExit(0, timeouts.process);
    assert.match(child.stdout, new RegExp(`^${nobody}\n(?!imok).+\n\n${address}\nimok\n\n$`));
  });

  it("reports each failure as a three-line error with its exit code", async () => {
    await runText("create", "/full/x", "-p");
    assert.equal(await runForError(11, "get", "/missing"), "SL-ZK-NO-NODE");
    assert.equal(await runForError(11, "ls", "/missing"), "SL-ZK-NO-NODE");
    assert.equal(await runForError(11, "stat", "/missing"), "SL-ZK-NO-NODE");
    assert.equal(await runForError(11, "set", "/missing", "x"), "SL-ZK-NO-NODE");
    assert.equal(await runForError(11, "delete", "/missing"), "SL-ZK-NO-NODE");
    assert.equal(await runForError(5, "create", "/full"), "SL-ZK-NODE-EXISTS");
    assert.equal(await runForError(5, "delete", "/full"), "SL-ZK-NOT-EMPTY");
    assert.equal(await runForError(5, "set", "/full", "x", "--expect-version", "7"), "SL-ZK-BAD-VERSION");
    assert.equal(await runForError(2, "get", "no-slash"), "SL-ZK-BAD-ARGUMENTS");
    assert.equal(await runForError(2, "set", "/full", "x", "--expect-version", "one"), "SL-COMMAND-VALUE");
    assert.equal(await runForError(2, "create", "/y", "--container", "--sequential"), "SL-COMMAND-VALUE");
    assert.equal(await runForError(2, "four-letter", "srvrs"), "SL-COMMAND-VALUE");
    assert.equal(await runForError(2, "get", "/full", "--auth", "nocolon"), "SL-COMMAND-VALUE");
  });

  it("reports an unreachable server and an invalid connect string", async () => {
    const nobody = `127.0.0.1:${await findFreePort()}`;
    for (const args of [
      ["get", "/"],
      ["four-letter", "ruok"],
    ]) {
      await using child = startStormLab(["zk", ...args, "--server", nobody], { env: plain });
      await child.assertExit(4, timeouts.process);
      assert.match(child.stderr, /SL-ZK-UNREACHABLE.*ECONNREFUSED/);
    }
    await using wrong = startStormLab(["zk", "ls", "/", "--server", "nowhere:port"], { env: plain });
    await wrong.assertExit(2, timeouts.process);
    assert.match(wrong.stderr, /SL-ZK-CONNECT-STRING/);
  });
});
