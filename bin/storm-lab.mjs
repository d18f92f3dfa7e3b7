#!/usr/bin/env node
/** The command `storm-lab`. It loads the program at once if it can, since every module costs each command some time. */
import { wantsStacks } from "./wants-stacks.mjs";

// modern-node.mjs has the same number.
const isModern = Number.parseInt(process.versions.node, 10) >= 24;
if (isModern && process.getBuiltinModule("node:fs").existsSync(new URL("../dist/cli.js", import.meta.url))) {
  if (wantsStacks()) process.setSourceMapsEnabled(true);
  await import("../dist/cli.js");
} else {
  await import("./hand-over.mjs");
}
