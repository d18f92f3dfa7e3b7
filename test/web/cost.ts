/** Measures the cost of a page with the browser's own numbers. */
import { readFile } from "node:fs/promises";
import type { Page, TestBrowser } from "./browser.ts";

/**
 * Frame statistics: the longest gap between two frames, and the longest task that blocked drawing (only tasks over 50
 * ms count).
 */
export interface Frames {
  readonly longestGapMs: number;
  readonly longestTaskMs: number;
  readonly frames: number;
}

/** This code runs in the page. Source: HTML standard "animation frames"; W3C Long Tasks. */
const watching = `(() => {
  const seen = { gapMs: 0, taskMs: 0, frames: 0 };
  let last = performance.now();
  const frame = (now) => {
    seen.gapMs = Math.max(seen.gapMs, now - last);
    seen.frames++;
    last = now;
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) seen.taskMs = Math.max(seen.taskMs, duration);
  }).observe({ type: "longtask" });
  globalThis.seenFrames = () => {
    const taken = { longestGapMs: seen.gapMs, longestTaskMs: seen.taskMs, frames: seen.frames };
    Object.assign(seen, { gapMs: 0, taskMs: 0, frames: 0 });
    return taken;
  };
})()`;

export async function watchFrames(page: Page): Promise<() => Promise<Frames>> {
  await page.evaluate(watching);
  return () => page.evaluate<Frames>("seenFrames()");
}

export interface Memory {
  readonly heapMb: number;
  readonly elements: number;
  /** The memory of the process that draws the page, without shared memory. */
  readonly privateMb: number;
}

const mb = 1_000_000;

/** Measures the memory after the garbage was collected. */
export async function measureMemory(browser: TestBrowser, page: Page): Promise<Memory> {
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  await session.send("Performance.enable");
  const { metrics } = await session.send("Performance.getMetrics");
  await session.detach();
  const heap = metrics.find(({ name }) => name === "JSHeapUsedSize")?.value ?? Number.NaN;
  const elements = await page.evaluate<number>("document.querySelectorAll('*').length");
  const all = await Promise.all((await browser.listRendererPids()).map(readPrivateBytes));
  if (Math.max(...all) <= 0) throw new Error("the memory of no page could be read");
  return { heapMb: heap / mb, elements, privateMb: Math.max(...all) / mb };
}

/** Returns a process's private memory, or 0 if it has exited. Source: Linux, proc_pid_smaps(5). */
async function readPrivateBytes(pid: number): Promise<number> {
  const text = await readFile(`/proc/${pid}/smaps_rollup`, "utf8").catch(() => "");
  const kilobytes = [...text.matchAll(/^Private_(?:Clean|Dirty): +(\d+) kB$/gm)].map(([, digits]) => Number(digits));
  return kilobytes.reduce((sum, each) => sum + each, 0) * 1024;
}
