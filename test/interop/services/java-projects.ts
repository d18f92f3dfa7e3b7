/** Prepares Java projects for a `ServicesHome`. */
import { buildJavaSources } from "../../../src/java/build/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { warmHome } from "../warm-home.ts";
import type { ServicesHome } from "./services-home.ts";

/** Provides Storm, and builds the projects, because nothing can be downloaded inside the network namespace. */
export async function prepareJavaProjects(lab: ServicesHome, paths: readonly string[]): Promise<void> {
  await warmHome(lab.home);
  const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
  for (const path of paths)
    await buildJavaSources({ runtime, labHome: lab.home, onEvent: () => {} }, { command: "local", path, argv: [] });
}
