/** Notices when code in this process reaches outside of it: a socket, a database, a child process, a thread, or a file that it changes. */
import childProcess from "node:child_process";
import dgram from "node:dgram";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";
import workerThreads from "node:worker_threads";
import { loadSqliteQuietly } from "./sqlite-connection.ts";

export interface OutsideAccess {
  readonly kind: "file" | "socket" | "database" | "process";
  /** The path of a file or the name of a program. Empty for a socket, whose address may hold a secret. */
  readonly target: string;
  /** True means that the call opens something, or names a file that it changes. */
  readonly opens: boolean;
  /** True means that the call changes something outside. */
  readonly writes: boolean;
}

type Describe = (this: unknown, ...args: unknown[]) => OutsideAccess | null;

const fileChanges = [
  "appendFile",
  "writeFile",
  "rename",
  "rm",
  "rmdir",
  "unlink",
  "mkdir",
  "copyFile",
  "cp",
  "truncate",
];
const programStarts = ["spawn", "spawnSync", "exec", "execSync", "execFile", "execFileSync", "fork"];
/** Native addons pass by Node's modules, so only their names tell what they do. */
const outsideAddon = /sqlite|level|lmdb|rocks|duckdb|kafka|zeromq|oracle|odbc|libpq|couchbase/i;

/** Calls `onAccess` before each such call, as long as the process lives. If it throws, the call is not made. */
export function observeOutsideAccess(onAccess: (access: OutsideAccess) => void): void {
  /** Node's functions call each other. Only the outermost counts. */
  let depth = 0;
  const observe = (owner: object, name: string, describe: Describe): void => {
    const call = (self: unknown, args: unknown[], real: () => unknown): unknown => {
      const access = depth === 0 ? describe.apply(self, args) : null;
      if (access === null) return real();
      onAccess(access);
      depth++;
      try {
        return real();
      } finally {
        depth--;
      }
    };
    const observed = new Proxy(Reflect.get(owner, name) as () => unknown, {
      apply: (real, self, args) => call(self, args, () => Reflect.apply(real, self, args)),
      construct: (real, args, target) => call(null, args, () => Reflect.construct(real, args, target)) as object,
    });
    Reflect.set(owner, name, observed);
  };
  observeFiles(observe);
  const opening = (kind: OutsideAccess["kind"], target = ""): OutsideAccess => ({
    kind,
    target,
    opens: true,
    writes: false,
  });
  observe(net.Socket.prototype, "connect", () => opening("socket"));
  observe(net.Server.prototype, "listen", () => opening("socket"));
  observe(dgram, "createSocket", () => opening("socket"));
  observe(globalThis, "fetch", () => ({ ...opening("socket"), writes: true }));
  observe(net.Socket.prototype, "write", () => ({ kind: "socket", target: "", opens: false, writes: true }));
  for (const name of programStarts)
    observe(childProcess, name, (program) => opening("process", String(program).split(" ")[0]));
  observe(workerThreads, "Worker", () => opening("process", "node:worker_threads"));
  observe(process, "dlopen", (_module, path) => {
    const name = outsideAddon.exec(String(path).split("node_modules").at(-1) ?? "")?.[0];
    return name === undefined ? null : opening("database", name);
  });
  const sqlite = loadSqliteQuietly();
  observe(sqlite, "DatabaseSync", (path) => (path === ":memory:" ? null : opening("database", String(path))));
  observe(sqlite.StatementSync.prototype, "run", () => ({ kind: "database", target: "", opens: false, writes: true }));
  syncBuiltinESMExports();
}

function observeFiles(observe: (owner: object, name: string, describe: Describe) => void): void {
  // A number is the descriptor of a file that is open already.
  const change = (path: unknown): OutsideAccess => {
    const opens = typeof path !== "number";
    return { kind: "file", target: opens ? String(path) : "", opens, writes: true };
  };
  const open = (path: unknown, flags: unknown): OutsideAccess | null => {
    const { O_WRONLY, O_RDWR } = fs.constants;
    const isForWriting =
      typeof flags === "string"
        ? /[wa+]/.test(flags)
        : typeof flags === "number" && (flags & (O_WRONLY | O_RDWR)) !== 0;
    return isForWriting ? { ...change(path), writes: false } : null;
  };
  for (const [name, describe] of [...fileChanges.map((name) => [name, change] as const), ["open", open] as const]) {
    observe(fs, name, describe);
    observe(fs, `${name}Sync`, describe);
    observe(fs.promises, name, describe);
  }
  observe(fs, "createWriteStream", (path) => open(path, "w"));
  observe(fs.WriteStream.prototype, "write", () => change(0));
  // Descriptors 1 and 2 are the standard output and error.
  observe(fs, "writeSync", (descriptor) => (Number(descriptor) > 2 ? change(descriptor) : null));
}
