/** Tests the kit that other tests rely on. */
import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import {
  assertEvery,
  createTemporaryDirectory,
  eventually,
  findFreePorts,
  findLeaks,
  generateSeeds,
  mustCall,
  startProcess,
  timeouts,
  withDeadline,
} from "../../kit/index.ts";
import { parseTimeoutFactor } from "../../kit/timeouts.ts";

describe("the timeout factor", () => {
  it("is 1 by default, and must be a number of at least 1", () => {
    assert.deepEqual([undefined, "", "2.5"].map(parseTimeoutFactor), [1, 1, 2.5]);
    for (const text of ["0.5", "slow"]) assert.throws(() => parseTimeoutFactor(text), /at least 1/);
  });
});

describe("the assertion on every item of a list", () => {
  it("names the first wrong item, and fails for an empty list", () => {
    assertEvery([1, 2], (number) => number > 0);
    assert.throws(() => assertEvery([1, -2], (number) => number > 0, "signs"), /signs: item 1 is -2/);
    assert.throws(() => assertEvery([], () => true), /the list is empty/);
  });
});

describe("the wait helpers", () => {
  it("return a promise's value, or reject at the deadline with what was awaited", async () => {
    assert.equal(await withDeadline(Promise.resolve(7), 1000, "seven"), 7);
    await assert.rejects(withDeadline(new Promise(() => {}), 5, "the moon"), /waited 5 ms for the moon/);
    await assert.rejects(withDeadline(Promise.reject(new Error("own")), 1000, "it"), /own/);
  });

  it("poll until there is a value, or reject at the timeout with what was awaited", async () => {
    let looks = 0;
    assert.equal(await eventually(() => (++looks === 3 ? "there" : undefined), 5000, "the third look"), "there");
    await assert.rejects(
      eventually(() => undefined, 5, "nothing"),
      /waited 5 ms for nothing/,
    );
  });

  it("count calls, and throw on too few or too many", async () => {
    const twice = mustCall((x: number) => x + 1, 2);
    assert.equal(twice(1), 2);
    assert.throws(() => twice.verify(), /called 1 times, expected 2/);
    twice(2);
    await withDeadline(twice.reached, 1000, "the second call");
    twice.verify();
    assert.throws(() => twice(3), /called 3 times, expected 2/);
  });
});

describe("a test", () => {
  it("has its temporary folder removed with all its contents", async () => {
    let path = "";
    {
      await using dir = await createTemporaryDirectory();
      path = dir.path;
      writeFileSync(dir.join("file"), "text");
    }
    assert.equal(existsSync(path), false);
  });

  it("gets distinct free ports", async () => {
    const ports = await findFreePorts(5);
    assert.equal(new Set(ports).size, 5);
  });
});

describe("a process that a test starts", () => {
  const startNode = (code: string, input = "") => startProcess(process.execPath, ["--eval", code], { input });
  const stayAlive = "setInterval(() => {}, 1000)";

  it("can be awaited for an output line and for its exit code", async () => {
    await using child = startNode(
      "process.stdin.pipe(process.stdout); console.error('port 17'); process.exitCode = 4",
      "hello\n",
    );
    assert.equal((await child.waitForLine(/port (\d+)/, timeouts.response))[1], "17");
    await child.assertExit(4, timeouts.response);
    assert.equal(child.stdout, "hello\n");
    await assert.rejects(child.assertExit(0, timeouts.response), /port 17/, "a wrong exit code shows what was said");
  });

  it("fails the wait at once when it exits without printing the expected line", async () => {
    await using child = startNode("console.log('other')");
    await assert.rejects(child.waitForLine(/never/, timeouts.test), /ended without this line: \/never\/[\s\S]*other/);
  });

  it("fails the wait with its earlier output when it is silent for too long", async () => {
    await using child = startNode(`console.log('other'); ${stayAlive}`);
    await child.waitForLine(/other/, timeouts.response);
    await assert.rejects(child.waitForLine(/never/, 1), /nothing came for 1 ms [\s\S]*\/never\/[\s\S]*other/);
  });

  it("is killed on disposal, even if it ignores SIGTERM", async () => {
    let pid = 0;
    {
      await using child = startNode(`process.on('SIGTERM', () => {}); console.log('up'); ${stayAlive}`);
      await child.waitForLine(/up/, timeouts.response);
      pid = child.pid;
    }
    assert.throws(() => process.kill(pid, 0), /ESRCH/);
  });

  it("fails with the program's name when the program does not exist", async () => {
    await using child = startProcess("no-such-program", []);
    await assert.rejects(child.exit(timeouts.response), /no-such-program/);
  });
});

describe("the leak check", () => {
  it("lets a test process keep its standard streams, and nothing else", () => {
    assert.deepEqual(findLeaks(["PipeWrap", "PipeWrap", "PipeWrap"]), []);
    assert.deepEqual(findLeaks(["PipeWrap", "TCPSocketWrap", "Timeout"]), ["TCPSocketWrap", "Timeout"]);
    assert.deepEqual(findLeaks(["PipeWrap", "PipeWrap", "PipeWrap", "PipeWrap"]), ["PipeWrap"]);
  });
});

describe("seeds", () => {
  it("count up from 1, unless STORM_LAB_SEED selects one", () => {
    const seed = process.env.STORM_LAB_SEED;
    const minutes = process.env.STORM_LAB_MINUTES;
    try {
      delete process.env.STORM_LAB_SEED;
      delete process.env.STORM_LAB_MINUTES;
      assert.deepEqual([...generateSeeds({ smoke: 3 })], [1, 2, 3]);
      process.env.STORM_LAB_SEED = "42";
      assert.deepEqual([...generateSeeds({ smoke: 3 })], [42]);
    } finally {
      if (seed === undefined) delete process.env.STORM_LAB_SEED;
      else process.env.STORM_LAB_SEED = seed;
      if (minutes !== undefined) process.env.STORM_LAB_MINUTES = minutes;
    }
  });
});
