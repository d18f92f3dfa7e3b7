import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { after, before, describe, it } from "node:test";
import { type Host, openSshHost, type SshHostOptions } from "../../provision/index.ts";
import { type ErrorCode, isStormLabError, must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { timeouts, withDeadline } from "../kit/index.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { frequentRekeying, hostUser, type SshHostMachine, type SshHosts, startSshHosts } from "./ssh-hosts.ts";

describe("failures of a host over SSH", { skip: hostsSkipped }, () => {
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  let lab: SshHosts;
  let node1: SshHostMachine;
  let file: string;

  before(async () => {
    lab = await startSshHosts(1, frequentRekeying);
    node1 = must(lab.hosts[0], "node1");
    file = join(lab.localHome, "file");
    writeFileSync(file, randomBytes(32 * 1024 * 1024));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const open = (more: Partial<SshHostOptions> = {}) =>
    openSshHost({
      ...{ runtime, name: "node1", address: node1.address, user: hostUser.name },
      ...{ localUser: { name: "me", home: lab.localHome }, acceptHostKey: async () => true },
      ...more,
    });

  async function expectFailure(code: ErrorCode, work: Promise<unknown>): Promise<string> {
    const error: unknown = await withDeadline(work, timeouts.response, code).then(
      () => "nothing",
      (thrown: unknown) => thrown,
    );
    assert.ok(isStormLabError(error, code), `${code} is not ${String(error)}`);
    return `${error.message}: ${error.why}: ${error.hint}: ${error.details?.failure}`;
  }

  /** Resolves when much of the file has been sent. The rest of the upload then continues. */
  function beginUpload(host: Host, remote: string): { begun: Promise<void>; uploading: Promise<void> } {
    const begun = Promise.withResolvers<void>();
    const onProgress = (sentBytes: number): void => {
      if (sentBytes > 4 * 1024 * 1024) begun.resolve();
    };
    const uploading = host.upload(file, remote, { onProgress });
    uploading.catch(begun.reject);
    return { begun: begun.promise, uploading };
  }

  it("a full disk is reported before anything is uploaded", async () => {
    await using host = await open();
    const text = await expectFailure("SL-HOST-FILE", host.upload(file, "/mnt/file"));
    assert.match(text, /\b34 MB.* 3 MB/);
    assert.equal((await host.run(["ls", "/mnt"])).stdout, "");
  });

  it("a folder without write permission is reported", async () => {
    await using host = await open();
    assert.match(await expectFailure("SL-HOST-FILE", host.upload(file, "/run/file")), /\bchown\b/);
    assert.match(await expectFailure("SL-HOST-FILE", host.upload(file, "/run/new/file")), /\bchown\b/);
    assert.match(await expectFailure("SL-HOST-FILE", open({ home: "/run/home" })), /Permission denied/);
  });

  it("a closed port and an unknown host name are reported as SL-HOST-UNREACHABLE", async () => {
    assert.match(await expectFailure("SL-HOST-UNREACHABLE", open({ port: 2222 })), /: ECONNREFUSED$/);
    const text = await expectFailure("SL-HOST-UNREACHABLE", open({ address: "no-such-host.invalid" }));
    assert.match(text, /: (ENOTFOUND|EAI_AGAIN)$/);
  });

  it("connecting to a host that is off fails in bounded time, and can be aborted", async () => {
    node1.unplug();
    try {
      assert.match(await expectFailure("SL-HOST-UNREACHABLE", open()), /: (ETIMEDOUT|EHOSTUNREACH)$/);
      const giveUp = new AbortController();
      const opening = open({ signal: giveUp.signal });
      giveUp.abort();
      await expectFailure("SL-HOST-INTERRUPTED", opening);
    } finally {
      node1.plug();
    }
  });

  it("an upload finishes on a slow link with a long queue", async () => {
    const small = join(lab.localHome, "small");
    writeFileSync(small, randomBytes(3 * 1024 * 1024));
    const device = must(
      /dev (\S+)/.exec(execFileSync("ip", ["route", "get", node1.address]).toString())?.[1],
      "a route",
    );
    const shape = (verb: string, ...args: string[]) =>
      execFileSync("tc", ["qdisc", verb, "dev", device, "root", ...args]);
    await using host = await open();
    shape("add", "tbf", "rate", "3mbit", "burst", "32kbit", "latency", "400ms");
    await host.upload(small, `/home/${hostUser.name}/slow`).finally(() => shape("del"));
  });

  it("a shell survives an outage that ends a command's connection", async () => {
    await using host = await open();
    await using other = await open();
    const input = new PassThrough();
    const output = new PassThrough();
    const size = () => ({ columns: 80, rows: 24 });
    const shell = host.openShell({ input, output, type: "xterm", size, onResize: () => () => {} });
    await once(output, "data");
    output.resume();
    node1.unplug();
    await expectFailure("SL-HOST-LOST", other.run(["true"])).finally(() => node1.plug());
    input.write("exit 5\n");
    assert.equal(await withDeadline(shell, timeouts.process, "the end of the shell"), 5);
  });

  it("a network cut during an upload is detected, and the upload later resumes at its offset", async () => {
    const remote = `/home/${hostUser.name}/cut`;
    {
      await using host = await open();
      const { begun, uploading } = beginUpload(host, remote);
      const waiting = host.run(["sleep", "1000"]);
      waiting.catch(() => {});
      await begun;
      node1.unplug();
      try {
        await expectFailure("SL-HOST-LOST", uploading);
        await expectFailure("SL-HOST-LOST", waiting);
        await expectFailure("SL-HOST-LOST", host.run(["true"]));
      } finally {
        node1.plug();
      }
    }
    await using host = await open();
    const sent: number[] = [];
    await host.upload(file, remote, { onProgress: (sentBytes) => sent.push(sentBytes) });
    assert.ok((sent[0] ?? 0) > 0, `it began with ${sent[0]} bytes`);
  });

  it("a program that runs as root and ignores SIGTERM is still killed on abort", async () => {
    await using host = await open({ user: "root" });
    const giveUp = new AbortController();
    const begun = Promise.withResolvers<string>();
    const running = host.run(["sh", "-c", "trap '' TERM; echo $$; while :; do sleep 0.1; done"], {
      signal: giveUp.signal,
      onLine: begun.resolve,
    });
    running.catch(begun.reject);
    const pid = await begun.promise;
    giveUp.abort();
    await expectFailure("SL-HOST-INTERRUPTED", running);
    assert.equal((await host.run(["kill", "-0", pid])).code, 1);
  });
});
