/** The contract of every host, however it is reached. The host needs only `sh` and the usual tools. */
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { PassThrough } from "node:stream";
import { after, before, describe, it } from "node:test";
import type { Host } from "../../provision/index.ts";
import { createTemporaryDirectory, type TemporaryDirectory, timeouts, withDeadline } from "../kit/index.ts";

const fileBytes = 24 * 1024 * 1024;
/** The minimum number of bytes that are sent before a transfer is interrupted. */
const cutAfterBytes = 4 * 1024 * 1024;

/** Registers the host contract tests. `open` runs before the first of them. */
export function describeHostContract(open: () => Promise<Host>): void {
  let host: Host;
  let local: TemporaryDirectory;

  before(async () => {
    host = await open();
    local = await createTemporaryDirectory();
  });
  after(async () => {
    await host?.[Symbol.asyncDispose]();
    await local?.[Symbol.asyncDispose]();
  });

  const sh = (script: string, ...args: readonly string[]) => host.run(["sh", "-c", script, "sh", ...args]);

  it("opens an interactive shell with the terminal's size", async () => {
    const output = new PassThrough().setEncoding("utf8");
    const input = new PassThrough();
    let text = "";
    output.on("data", (more: string) => {
      text += more;
    });
    input.write('stty size; echo "[$(pwd)]"; command -v storm-lab; exit 5\n');
    const size = () => ({ columns: 97, rows: 31 });
    const code = await withDeadline(
      host.openShell({ input, output, type: "xterm", size, onResize: () => () => {} }),
      timeouts.process,
      "the end of the shell",
    );
    assert.equal(code, 5, text);
    assert.match(text, /31 97/);
    assert.ok(text.includes(`[${host.home}]`), text);
  });

  describe("run()", () => {
    it("returns the exit code, stdout and stderr", async () => {
      assert.deepEqual(await sh("echo out; echo err >&2; exit 7"), { code: 7, stdout: "out\n", stderr: "err\n" });
      assert.deepEqual(await sh("printf 'no end'"), { code: 0, stdout: "no end", stderr: "" });
    });

    it("returns exit code 127 when the program does not exist", async () => {
      const { code, stderr } = await host.run(["storm-lab-no-such-program"]);
      assert.equal(code, 127);
      assert.match(stderr, /storm-lab-no-such-program/);
    });

    it("returns no exit code when a signal kills the program", async () => {
      assert.equal((await sh("kill -KILL $$")).code, null);
    });

    it("passes args unchanged", async () => {
      const args = [
        "two words",
        "",
        "it's",
        '"quoted"',
        "$HOME `id` \\ * ; & | # !",
        "line\nline",
        "-n",
        "a=b",
        "汉字",
      ];
      const { stdout } = await sh('for word; do printf "<%s>" "$word"; done', ...args);
      assert.equal(stdout, args.map((arg) => `<${arg}>`).join(""));
    });

    it("passes input, followed by end of file", async () => {
      const input = "first\nsecond\n汉字\n".repeat(50_000);
      const { stdout } = await host.run(["cat"], { input });
      assert.equal(stdout, input);
      assert.equal((await host.run(["cat"])).stdout, "");
    });

    it("returns when the program exits, even if its input is still open", async () => {
      const input = new PassThrough();
      input.write("first\n");
      const { stdout } = await withDeadline(host.run(["head", "-n", "1"], { input }), timeouts.process, "its end");
      assert.equal(stdout, "first\n");
      input.end();
    });

    it("passes an environment that does not show in the process list", async () => {
      const secret = "it's $HOME\nand a second line";
      const env = { STORM_LAB_TEST_SECRET: secret, STORM_LAB_TEST_EMPTY: "" };
      const script =
        'printf "%s|%s|" "$STORM_LAB_TEST_SECRET" "$STORM_LAB_TEST_EMPTY"; cat; cat /proc/[0-9]*/cmdline 2>/dev/null';
      const { stdout } = await host.run(["sh", "-c", script], { env, input: "input" });
      assert.equal(stdout.slice(0, secret.length + 7), `${secret}||input`);
      assert.equal(stdout.split("and a second line").length, 2);
    });

    it("streams output line by line", async () => {
      const lines: string[] = [];
      const first = Promise.withResolvers<void>();
      const ending = new AbortController();
      const running = host.run(["sh", "-c", "echo one; echo two; sleep 1000"], {
        signal: ending.signal,
        onLine: (line) => {
          lines.push(line);
          if (line === "two") first.resolve();
        },
      });
      running.catch(() => {});
      await withDeadline(first.promise, timeouts.process, "a line of a program that goes on");
      assert.deepEqual(lines, ["one", "two"]);
      ending.abort();
      await withDeadline(assert.rejects(running), timeouts.process, "the end of what was given up");
    });

    it("captures 8 MB of output completely", async () => {
      let lines = 0;
      const { stdout } = await host.run(["sh", "-c", "yes 0123456789abcde | head -c 8000000"], {
        onLine: (line) => {
          assert.equal(line, "0123456789abcde");
          lines += 1;
        },
      });
      assert.equal(stdout.length, 8_000_000);
      assert.equal(lines, 500_000);
    });

    it("runs 30 programs concurrently, and returns each exit code", async () => {
      const ended = await Promise.all(Array.from({ length: 30 }, (_, index) => sh(`exit ${index}`)));
      assert.deepEqual(
        ended.map(({ code }) => code),
        Array.from({ length: 30 }, (_, index) => index),
      );
    });

    it("kills the program and its children on abort", async () => {
      const begun = Promise.withResolvers<string>();
      const ending = new AbortController();
      const script = "sleep 1000 & echo $! $$; wait";
      const running = host.run(["sh", "-c", script], { signal: ending.signal, onLine: begun.resolve });
      running.catch(() => {});
      const pids = await withDeadline(begun.promise, timeouts.process, "the ids of the processes");
      ending.abort();
      await withDeadline(assert.rejects(running), timeouts.process, "the end of what was given up");
      const { stdout } = await sh(`for pid in ${pids}; do kill -0 $pid 2>/dev/null && echo $pid; done`);
      assert.equal(stdout, "");
      await assert.rejects(host.run(["true"], { signal: ending.signal }));
    });
  });

  describe("upload()", () => {
    const content = randomBytes(fileBytes);

    it("creates a missing folder, and sets the file's mode", async () => {
      const there = `${host.home}/contract/new folder/it's.sh`;
      await writeFile(local.join("program"), "#!/bin/sh\necho it runs\n");
      await host.upload(local.join("program"), there, { mode: 0o755 });
      assert.equal((await host.run([there])).stdout, "it runs\n");
    });

    it("sends an empty file", async () => {
      await writeFile(local.join("empty"), "");
      await host.upload(local.join("empty"), `${host.home}/contract/empty`);
      assert.equal((await sh('wc -c <"$1"', `${host.home}/contract/empty`)).stdout.trim(), "0");
    });

    it("resumes at the same offset after an interruption", async () => {
      const there = `${host.home}/contract/cut`;
      await writeFile(local.join("cut"), content);
      const cut = new AbortController();
      const onProgress = (sentBytes: number): void => {
        if (sentBytes > cutAfterBytes) cut.abort();
      };
      await assert.rejects(host.upload(local.join("cut"), there, { signal: cut.signal, onProgress }));
      assert.equal((await sh('[ -e "$1" ]', there)).code, 1, "nothing is there before all is");
      const sent: number[] = [];
      await host.upload(local.join("cut"), there, { onProgress: (sentBytes) => sent.push(sentBytes) });
      assert.ok((sent[0] ?? 0) > 0, `it began with ${sent[0]} bytes`);
      assert.equal(sent.at(-1), content.length);
      await assertSame(there, content);
    });

    it("does not send a file that the host already has", async () => {
      const there = `${host.home}/contract/cut`;
      const readInode = async () => (await sh('ls -i "$1"', there)).stdout;
      const before = await readInode();
      await host.upload(local.join("cut"), there);
      assert.equal(await readInode(), before);
    });

    it("replaces an existing file, even after a partial upload of a different file", async () => {
      const there = `${host.home}/contract/cut`;
      const changed = Buffer.from(content);
      changed.writeUInt8(changed.readUInt8(9) ^ 1, 9);
      await writeFile(local.join("changed"), changed);
      await sh('echo of another file >"$1.part"', there);
      await host.upload(local.join("changed"), there);
      await assertSame(there, changed);
      assert.equal((await sh('rm -r "$1" && [ ! -e "$1" ]', `${host.home}/contract`)).code, 0);
    });

    async function assertSame(there: string, expected: Buffer): Promise<void> {
      const { stdout } = await host.run(["sha256sum", there]);
      assert.equal(stdout.slice(0, 64), createHash("sha256").update(expected).digest("hex"));
    }
  });
}
