/** Reads and writes single files on a host. */
import { hostFileError, type StormLabError } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import type { Host } from "../site/host.ts";
import type { NodeFiles } from "../site/site.ts";

/** `tempPath` is an unused local path for staging uploads. The methods reject with SL-HOST-FILE. */
export function createHostFiles(runtime: Runtime, host: Host, tempPath: string): NodeFiles {
  return {
    has: async (path) => (await host.run(["sh", "-c", '[ -e "$1" ]', "sh", path])).code === 0,
    read: async (path) => {
      // The output of a host's programs comes as lines of text.
      const lines: string[] = [];
      const { code, stderr } = await host.run(["base64", path], { onLine: (line) => lines.push(line) });
      if (code !== 0) throw readRefusedError(host.name, path, stderr.trim());
      return Buffer.concat(lines.map((line) => Buffer.from(line, "base64")));
    },
    write: async (path, bytes) => {
      try {
        await runtime.fs.writeFile(tempPath, bytes);
        await host.upload(tempPath, path);
      } finally {
        await runtime.fs.remove(tempPath);
      }
    },
  };
}

function readRefusedError(node: string, path: string, reason: string): StormLabError {
  return hostFileError({
    what: { en: `cannot read ${path} on ${node}`, zh: `无法读取 ${node} 上的 ${path}` },
    why: { en: `the host reported: ${reason}`, zh: `主机返回：${reason}` },
    hint: { en: "fix the problem on the host and try again", zh: "请在该主机上解决问题后重试" },
  });
}
