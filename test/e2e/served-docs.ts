/**
 * Checks what a running `storm-lab docs topologies/02-groupings --lang zh` serves. Every kind of installation is tested
 * with these checks.
 */
import assert from "node:assert/strict";
import { type RunningProcess, timeouts } from "../kit/index.ts";

export const docsArgs = ["docs", "topologies/02-groupings", "--lang", "zh", "--no-open"];

export async function assertServesDocs(server: RunningProcess): Promise<void> {
  const [url] = await server.waitForLine(/^http:\/\/127\.0\.0\.1:.*/, timeouts.command);
  const get = async (path: string) => {
    const response = await fetch(new URL(path, url), { headers: { connection: "close" } });
    return `${response.status} ${await response.text()}`;
  };
  assert.match(await get(url), /^200 .*<title>选择 grouping/s);
  assert.match(await get("/en/"), /^200 .*<html lang="en".*<title>[^<]*Storm/s);
  assert.match(await get("/en/src/web/docs/docs.js"), /^200 .*^const root = document\./ms);
  assert.match(await get("/zh/search?q=滑动窗口"), /^200 .*06-windows\.md/s);
  assert.match(await get("/en/src/storm/executor/acker.ts"), /^200 .*id="L10"/s);
  assert.match(await get("/en/src/web/docs/docs.css"), /^200 .*:root/s);
  assert.match(await get("/en/docs/screenshots/topology.png"), /^200 .PNG/);
  for (const path of ["/zh/README.md", "/en/bench/RESULTS.md", "/en/CONTRIBUTING.md"])
    assert.match(await get(path), /^200 /, path);
  for (const path of ["/en/bin/storm-lab.mjs", "/en/docs/..%2F..%2F..%2Fetc/passwd"])
    assert.match(await get(path), /^404 /, path);
}
