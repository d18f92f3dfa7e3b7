/** Puts ZeroMQ into dist/: its JavaScript is bundled, and its native addons are next to the chunks. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "esbuild";
import * as zeromq from "zeromq";

/** The package has several builds for each system. Those for glibc are the ones that need the oldest version, 2.25. */
const builds = {
  "linux-x64": "linux/x64/node/glibc-127",
  "linux-arm64": "linux/arm64/node/glibc-127",
  "linux-x64-musl": "linux/x64/node/musl-127",
  "linux-arm64-musl": "linux/arm64/node/musl-127",
  "darwin-x64": "darwin/x64/node/libc-115",
  "darwin-arm64": "darwin/arm64/node/libc-115",
  "win32-x64": "win32/x64/node/msvc-115",
  "win32-arm64": "win32/arm64/node/msvc-115",
};

/** Replaces the package's loader. If the build for musl fails too, the first error is the relevant one. */
const loadAddon = `const require = process.getBuiltinModule("module").createRequire(import.meta.url);
const name = "./zeromq-" + process.platform + "-" + process.arch;
let addon;
try { addon = require(name + ".node"); }
catch (error) { try { addon = require(name + "-musl.node"); } catch { throw error; } }
export default addon;`;

/** Returns the addons by their names in dist/. */
export function readZeromqAddons(root: string): [string, Uint8Array][] {
  return Object.entries(builds).map(([system, build]) => [
    `zeromq-${system}.node`,
    readFileSync(join(root, "node_modules/zeromq/build", `${build}-Release/addon.node`)),
  ]);
}

export const zeromqInside: Plugin = {
  name: "zeromq inside",
  setup: ({ onLoad }) => {
    // A bundle cannot use `export *` on a CommonJS package, because the names of its exports must be static.
    const names = Object.keys(zeromq).filter((name) => /^[a-z]\w*$/i.test(name) && name !== "default");
    // A variable with the name of a class would make esbuild rename that class.
    const exports = names.map((name) => `const _${name} = zeromq.${name}; export { _${name} as ${name} };`);
    const contents = ['import zeromq from "zeromq";', ...exports].join("\n");
    onLoad({ filter: /transport.zeromq.library\.ts$/ }, () => ({ contents }));
    onLoad({ filter: /zeromq.lib.load-addon\.js$/ }, () => ({ contents: loadAddon }));
  },
};
