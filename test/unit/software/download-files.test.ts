/** Runs the downloader with the real curl against a server on loopback that breaks in different ways. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { type DownloadOptions, downloadFiles } from "../../../src/software/download/download-files.ts";
import { createTemporaryDirectory, onlyWithProgram } from "../../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [] } });
const content = "0123456789";
/** A partial download left by a process id that cannot exist. */
const abandoned = ".file.part-99999999";

type Respond = (response: ServerResponse, start: number) => void;

function writeHead(response: ServerResponse, start: number): ServerResponse {
  const range = start === 0 ? {} : { "content-range": `bytes ${start}-9/10` };
  return response.writeHead(start === 0 ? 200 : 206, { ...range, "content-length": content.length - start });
}
const sendRest: Respond = (response, start) => writeHead(response, start).end(content.slice(start));

async function serve(respond: Respond) {
  const stack = new AsyncDisposableStack();
  const folder = stack.use(await createTemporaryDirectory());
  const starts: number[] = [];
  const server = stack.use(
    createServer(({ headers }, response) => {
      const start = Number(/\d+/.exec(headers.range ?? "0"));
      starts.push(start);
      respond(response, start);
    }),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://li:secret@127.0.0.1:${(server.address() as AddressInfo).port}/t/token/file`;
  const file = { url, path: folder.join("file"), bytes: content.length, sha256: hash("sha256", content) };
  const download = async (options?: DownloadOptions) => {
    await downloadFiles(runtime, [file], options);
    assert.equal(await readFile(file.path, "utf8"), content);
    assert.deepEqual(await readdir(folder.path), ["file"]);
  };
  return { folder, starts, download, [Symbol.asyncDispose]: () => stack.disposeAsync() };
}

describe("the downloader", { skip: onlyWithProgram("curl"), concurrency: true }, () => {
  it("resumes as often as the connection breaks, while bytes arrive", async () => {
    await using site = await serve((response, start) =>
      writeHead(response, start).write(content.slice(start, start + 2), () => response.socket?.end()),
    );
    await site.download();
    assert.deepEqual(site.starts, [0, 2, 4, 6, 8]);
  });

  it("aborts a stalled transfer, and retries", async () => {
    await using site = await serve((response, start) => site.starts.length > 1 && sendRest(response, start));
    await site.download({ stallSeconds: 1 });
    assert.deepEqual(site.starts, [0, 0]);
  });

  for (const [title, before, respond, starts] of [
    ["resumes the file of a command that was killed", "0123", sendRest, [4]],
    ["starts again if that file has wrong bytes", "<html", sendRest, [5, 0]],
    ["starts again if the server cannot resume", "0123", (response: ServerResponse) => sendRest(response, 0), [4, 0]],
  ] as const)
    it(title, async () => {
      await using site = await serve(respond);
      await writeFile(site.folder.join(abandoned), before);
      await site.download();
      assert.deepEqual(site.starts, starts);
    });

  it("keeps no file with a wrong checksum, and shows neither a password nor a token", async () => {
    await using site = await serve((response) => response.end("Please log in"));
    await assert.rejects(site.download(), { message: /^http:\/\/127\.0\.0\.1:\d+\/t\/…\/file /, why: /checksum/ });
    assert.deepEqual(await readdir(site.folder.path), []);
  });

  for (const [status, attempts] of [
    [404, 1],
    [503, 3],
  ] as const)
    it(`gives up after ${attempts} responses with status ${status}`, async () => {
      await using site = await serve((response) => response.writeHead(status).end());
      await assert.rejects(site.download(), { code: "SL-DOWNLOAD", details: { httpStatus: `${status}` } });
      assert.equal(site.starts.length, attempts);
    });

  it("reports a full disk, and frees its space", { skip: !existsSync("/dev/full") && "needs /dev/full" }, async () => {
    await using site = await serve(sendRest);
    await symlink("/dev/full", site.folder.join(abandoned));
    await assert.rejects(site.download(), { why: /disk is full/ });
    assert.deepEqual(await readdir(site.folder.path), []);
  });
});
