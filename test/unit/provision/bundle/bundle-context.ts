/** The context of an export or import in a test. */
import type { BundleContext } from "../../../../provision/bundle/index.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";

/** Returns a context for Linux, whose disks have an unknown size. */
export function createBundleContext(runtime: Runtime, home: string, more: Partial<BundleContext> = {}): BundleContext {
  return {
    ...{ runtime, home, packageFolder: home, system: "linux-x64", sharedFs: runtime.fs },
    ...{ signal: new AbortController().signal, readDisk: async () => null, onStep: () => {}, onProgress: () => {} },
    ...more,
  } as BundleContext;
}
