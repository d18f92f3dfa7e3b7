/**
 * Runs when `storm-lab` cannot load the program: starts the command again on a Node that is new enough,
 * or says what is missing.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { findModernNode, renderError, renderNodeTooOld } from "./modern-node.mjs";
import { relay } from "./relay.mjs";

const bin = dirname(fileURLToPath(import.meta.url));
const node = findModernNode(bin);
if (node === undefined) {
  refuse(renderNodeTooOld(), 10);
} else if (!existsSync(join(bin, "..", "dist", "cli.js"))) {
  refuse(
    renderError(
      "SL-NOT-BUILT",
      { en: "dist/cli.js is missing", zh: "缺少 dist/cli.js" },
      { en: "this checkout has not been built yet", zh: "源码尚未构建" },
      "npm run build",
    ),
    3,
  );
} else {
  relay(node, [join(bin, "storm-lab.mjs"), ...process.argv.slice(2)], () => refuse(renderNodeTooOld(), 10));
}

function refuse(text, exitCode) {
  process.stderr.write(text);
  process.exitCode = exitCode;
}
