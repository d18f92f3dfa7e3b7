import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isStormLabError, StormLabError, verbatim } from "../../../../src/platform/base/index.ts";
import { NotAliveException } from "../../../../src/platform/wire/thrift/index.ts";
import { downloadBlob, uploadFile } from "../../../../src/storm/client/index.ts";
import { assertEvery } from "../../../kit/index.ts";
import { Nimbuses } from "./nimbuses.ts";

const noRetry = { retryTimes: 0 };

async function catchFailure(world: Nimbuses, promise: Promise<unknown>): Promise<Error> {
  const caught = promise.then(
    () => assert.fail("it was to fail"),
    (error: unknown) => error as Error,
  );
  return world.finish(caught, "the failure");
}

describe("a nimbus client", () => {
  it("asks any seed for the leader, and calls the host that the leader registered", async () => {
    const world = new Nimbuses("n2");
    for (const host of ["n1", "n2"]) await world.start(host);
    const client = world.open(["down", "n1"]);
    await world.finish(client.calls.getTopologySummaries(), "the list");
    await world.finish(client.calls.activate({ name: "wc" }), "activate");
    assert.deepEqual(world.called, ["n1 getLeader", "n2 getTopologySummaries", "n2 activate"]);
    assert.deepEqual(await world.finish(client.getLeader(), "the leader"), { host: "n2", port: 6627 });
    await world.finish(client.close(), "the end");
  });

  it("reuses the connection to a seed that is the leader", async () => {
    const world = new Nimbuses("n1");
    await world.start("n1");
    const client = world.open(["n1"]);
    await world.finish(client.calls.getTopologySummaries(), "the list");
    await world.finish(client.calls.getTopologySummaries(), "the list");
    assert.deepEqual(world.called, ["n1 getLeader", "n1 getTopologySummaries", "n1 getTopologySummaries"]);
  });

  it("looks up the leader again on request", async () => {
    const world = new Nimbuses("n1");
    for (const host of ["n1", "n2"]) await world.start(host);
    const client = world.open(["n1", "n2"]);
    await world.finish(client.calls.getTopologySummaries(), "the list");
    world.leader = "n2";
    await world.finish(client.resetLeader(), "the connection is given up");
    await world.finish(client.calls.getTopologySummaries(), "the list");
    assert.equal(world.called.at(-1), "n2 getTopologySummaries");
  });

  for (const isPaused of [false, true])
    it(`downloads a blob from the new leader while the former one ${isPaused ? "is paused" : "runs"}`, async () => {
      const world = new Nimbuses("n1");
      await world.start("n1", () => ({ beginBlobDownload: () => ({ version: 1, session: "s" }) }));
      await world.start("n2", () => ({ beginBlobDownload: () => ({ version: 2, session: "s" }) }));
      const client = world.open(["n1", "n2"]);
      await world.finish(client.getLeader(), "the leader");
      world.leader = "n2";
      if (isPaused) world.pause("n1");
      assert.equal((await world.finish(downloadBlob(client, "code"), "the download")).version, 2);
    });

  it("keeps the connection that a call opens while the old one is being given up", async () => {
    const world = new Nimbuses("n1");
    await world.start("n1");
    const client = world.open(["n1"]);
    await world.finish(client.getLeader(), "the leader");
    world.kill("n1");
    await world.start("n1");
    await world.finish(
      new Promise<void>((resolve) => world.client.runtime.timers.after(100, resolve)),
      "the disconnect",
    );
    await world.finish(Promise.all([client.calls.getTopologySummaries(), client.resetLeader()]), "both");
    await world.finish(client.calls.getTopologySummaries(), "the list");
    assert.equal(world.called.filter((call) => call === "n1 getLeader").length, 2);
  });

  it("passes an exception of nimbus to the caller without a retry", async () => {
    const world = new Nimbuses("n1");
    await world.start("n1", () => ({
      killTopology: ({ name }) => {
        throw NotAliveException.error({ msg: `${name} is not alive` });
      },
    }));
    const error = await catchFailure(world, world.open(["n1"]).calls.killTopology({ name: "wc" }));
    assert.ok(NotAliveException.is(error));
    assert.deepEqual(error.messages.what, { en: "wc is not alive", zh: "topology“wc”未在运行" });
    assert.equal(world.called.filter((call) => call.endsWith("getLeader")).length, 1, "it was not asked again");
  });
});

describe("a nimbus client that finds no leader", () => {
  it("throws Storm's message with each seed's reason, after storm.nimbus.retry.times retries", async () => {
    const world = new Nimbuses(null);
    await world.start("n1");
    const delays: number[] = [];
    const client = world.open(["n1", "down"], { onRetry: (_, delayMs) => delays.push(delayMs) });
    const error = await catchFailure(world, client.calls.getTopologySummaries());
    assert.ok(isStormLabError(error, "SL-NIMBUS-LEADER-NOT-FOUND"));
    assert.equal(error.message, "Could not find leader nimbus from seed hosts [n1, down]");
    assert.match(error.why, /^n1:6627 did not report a leader .*; no response from down:6627 \(E/);
    assert.equal(error.exitCode, 4);
    assert.equal(delays.length, 5, "storm.nimbus.retry.times");
    assertEvery(delays, (delay, index) => delay >= 2000 + 2 ** index && delay < 2000 + 2 ** (index + 1), `${delays}`);
    assert.equal(world.called.length, 6);
  });

  it("succeeds on a retry once a leader is elected", async () => {
    const world = new Nimbuses(null);
    await world.start("n1");
    const client = world.open(["n1"], {
      onRetry: () => {
        world.leader = "n1";
      },
    });
    assert.deepEqual(await world.finish(client.calls.getTopologySummaries(), "the list"), []);
  });

  it("hints at storm.local.hostname when the leader registered an unreachable name", async () => {
    const world = new Nimbuses("elsewhere");
    await world.start("n1");
    const error = await catchFailure(world, world.open(["n1"], noRetry).calls.getTopologySummaries());
    assert.ok(isStormLabError(error, "SL-NIMBUS-LEADER-NOT-FOUND"));
    assert.match(error.why, /^n1:6627 reports elsewhere:6627 as the leader, but this machine cannot reach it/);
    assert.match(error.hint, /storm\.local\.hostname/);
  });

  it("suggests a retry when the leader has died and has no successor yet", async () => {
    const world = new Nimbuses("n1");
    for (const host of ["n1", "n2"]) await world.start(host);
    world.kill("n1");
    const error = await catchFailure(world, world.open(["n1", "n2"], noRetry).calls.getTopologySummaries());
    assert.ok(isStormLabError(error, "SL-NIMBUS-LEADER-NOT-FOUND"));
    assert.match(error.message, /: the leader n1:6627 is not responding, and no new leader/);
    assert.match(error.why, /^no response from n1:6627 .*; n2:6627 reports n1:6627 as the leader/);
    assert.match(error.hint, /^try again shortly/);
  });

  it("shares one search among concurrent calls, and searches again on the next call", async () => {
    const world = new Nimbuses(null);
    await world.start("n1");
    const client = world.open(["n1"], noRetry);
    const both = [client.calls.getTopologySummaries(), client.calls.getTopologySummaries()];
    for (const call of both) assert.ok(isStormLabError(await catchFailure(world, call), "SL-NIMBUS-LEADER-NOT-FOUND"));
    assert.equal(world.called.length, 1, "one search for both");
    world.leader = "n1";
    assert.deepEqual(await world.finish(client.calls.getTopologySummaries(), "the list"), []);
  });

  it("does not retry when port forwarding to every seed is refused", async () => {
    const world = new Nimbuses("n1");
    const { name, clock, timers, random, net, links, fs, databases, processes, threads, log } = world.client.runtime;
    const closed = new StormLabError({
      code: "SL-HOST-FORWARD",
      what: verbatim("closed"),
      why: verbatim("it says so"),
      hint: verbatim("open it"),
    });
    const behind = { listen: net.listen, connect: () => Promise.reject(closed) };
    const runtime = { name, clock, timers, random, net: behind, links, fs, databases, processes, threads, log };
    const client = world.open(["n1", "n2"], { runtime, onRetry: () => assert.fail("it is closed") });
    assert.equal(await catchFailure(world, client.calls.getTopologySummaries()), closed);
  });

  it("stops retrying when it is aborted or closed", async () => {
    const world = new Nimbuses(null);
    const ended = new AbortController();
    const client = world.open(["down"], { signal: ended.signal, onRetry: () => ended.abort(new Error("enough")) });
    assert.equal((await catchFailure(world, client.calls.getTopologySummaries())).message, "enough");

    const closed = world.open(["down"]);
    await world.finish(closed.close(), "the end");
    assert.match((await catchFailure(world, closed.calls.getTopologySummaries())).message, /closed/);
  });
});

describe("a nimbus client whose leader may change", () => {
  it("retries a read on the new leader when the response was lost", async () => {
    const world = new Nimbuses("n1");
    await world.start("n1", () => ({
      getTopologySummaries: () => {
        world.kill("n1");
        world.leader = "n2";
        return new Promise(() => {});
      },
    }));
    await world.start("n2");
    const client = world.open(["n1", "n2"]);
    assert.deepEqual(await world.finish(client.calls.getTopologySummaries(), "the list"), []);
    assert.equal(world.called.at(-1), "n2 getTopologySummaries");
  });

  it("does not retry a write that may have been applied", async () => {
    const world = new Nimbuses("n1");
    await world.start("n1", () => ({
      activate: () => {
        world.kill("n1");
        world.leader = "n2";
        return new Promise(() => {});
      },
    }));
    await world.start("n2");
    const client = world.open(["n1", "n2"]);
    const error = await catchFailure(world, client.calls.activate({ name: "wc" }));
    assert.ok(isStormLabError(error, "SL-RPC-LOST"));
    await world.finish(client.calls.activate({ name: "wc" }), "the caller's own second attempt");
    assert.equal(world.called.at(-1), "n2 activate");
  });

  it("retries a write that the old leader refused because it no longer leads", async () => {
    const world = new Nimbuses("n1");
    for (const host of ["n1", "n2"]) await world.start(host);
    const client = world.open(["n1", "n2"]);
    await world.finish(client.getLeader(), "the leader");
    world.leader = "n2";
    await world.finish(client.calls.activate({ name: "wc" }), "activate");
    assert.deepEqual(world.called.slice(-4), ["n1 activate", "n1 getLeader", "n1 getLeader", "n2 activate"]);
  });

  it("does not retry after an internal error of the current leader", async () => {
    const world = new Nimbuses("n1");
    let activations = 0;
    await world.start("n1", () => ({
      activate: () => {
        activations++;
        throw new Error("a mistake");
      },
    }));
    const error = await catchFailure(world, world.open(["n1"]).calls.activate({ name: "wc" }));
    assert.equal((error as { kind?: string }).kind, "INTERNAL_ERROR");
    assert.equal(activations, 1);
  });
});

describe("a file transfer with nimbus", () => {
  const file = Uint8Array.from({ length: 700_000 }, (_, index) => index % 251);

  it("uploads in chunks of Storm's size, and reports its progress", async () => {
    const world = new Nimbuses("n1");
    const pieces: Uint8Array[] = [];
    const done: string[] = [];
    await world.start("n1", () => ({
      beginFileUpload: () => "inbox/stormjar-1.jar",
      uploadChunk: ({ location, chunk }) => {
        assert.equal(location, "inbox/stormjar-1.jar");
        pieces.push(chunk.slice());
      },
      finishFileUpload: ({ location }) => void done.push(location),
    }));
    const events: string[] = [];
    const location = await world.finish(
      uploadFile(world.open(["n1"]), file, (sent, total, to) => events.push(`${sent}/${total} ${to}`)),
      "the upload",
    );
    assert.deepEqual(done, [location]);
    assert.deepEqual(
      pieces.map(({ length }) => length),
      [307_200, 307_200, 85_600],
    );
    assert.ok(Buffer.concat(pieces).equals(file));
    assert.deepEqual(
      events,
      [0, 307_200, 614_400, 700_000].map((sent) => `${sent}/700000 ${location}`),
    );
  });

  it("restarts the upload when the leader dies during it", async () => {
    const world = new Nimbuses("n1");
    let received = 0;
    const upload = (host: string) => ({
      beginFileUpload: () => `${host}/jar`,
      uploadChunk: ({ chunk }: { chunk: Uint8Array }) => {
        if (host === "n1") {
          world.kill("n1");
          world.leader = "n2";
        }
        received += chunk.length;
      },
      finishFileUpload: () => null,
    });
    for (const host of ["n1", "n2"]) await world.start(host, upload);
    assert.equal(await world.finish(uploadFile(world.open(["n1", "n2"]), file), "the upload"), "n2/jar");
    assert.equal(received, 307_200 + 700_000);
  });

  it("downloads a blob in chunks, and rejects it when its size is wrong", async () => {
    const world = new Nimbuses("n1");
    let at = 0;
    let promised = file.length;
    await world.start("n1", () => ({
      beginBlobDownload: ({ key }) => ({ version: 7, session: key, data_size: promised }),
      downloadBlobChunk: () => {
        const chunk = file.slice(at, at + 300_000);
        at += chunk.length;
        return chunk;
      },
    }));
    const download = async () => {
      at = 0;
      const { version, size, chunks } = await downloadBlob(world.open(["n1"]), "wc-stormjar.jar");
      assert.deepEqual([version, size], [7, promised]);
      const pieces: Uint8Array[] = [];
      for await (const chunk of chunks) pieces.push(chunk);
      return Buffer.concat(pieces);
    };
    assert.ok((await world.finish(download(), "the download")).equals(file));
    for (const wrong of [file.length - 1, file.length + 1]) {
      promised = wrong;
      assert.ok(isStormLabError(await catchFailure(world, download()), "SL-BLOB-CUT"));
    }
  });
});
