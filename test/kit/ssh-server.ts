/** An SSH server in this process that accepts everybody. It forwards connections, and runs programs on this machine. */
import { spawn } from "node:child_process";
import type { EventEmitter } from "node:events";
import net, { type AddressInfo } from "node:net";
import type { Duplex, Writable } from "node:stream";
import ssh2 from "ssh2";

export interface SshServer extends AsyncDisposable {
  readonly port: number;
  /** A line of known_hosts. */
  readonly known: string;
  /** Each `host:port` to which forwarding was requested. */
  readonly forwarded: readonly string[];
  /** Breaks the server's connections. */
  cut(): void;
}

/** A host name that only these test servers resolve, to this machine. */
export const nameBehind = "inner.invalid";

export interface SshServerOptions {
  /** `silently`: the server never responds to the request, as if the other machine were off. */
  readonly forwards?: "all" | "nothing" | "silently";
  /** Called before the server accepts the user, and again before its next response. */
  readonly onLoginStep?: () => void;
}

interface Key {
  readonly private: string;
  readonly public: string;
}
type Accept<T> = () => T;
/** The parts of the package's server side that this file uses. */
interface Library {
  readonly Server: new (
    options: { readonly hostKeys: readonly string[] },
    onClient: (client: EventEmitter) => void,
  ) => { injectSocket(socket: net.Socket): void };
  readonly utils: { generateKeyPairSync(type: "ecdsa", options: { readonly bits: 256 }): Key };
}
const { Server, utils } = ssh2 as unknown as Library;

export async function startSshServer({ forwards = "all", onLoginStep }: SshServerOptions = {}): Promise<SshServer> {
  // One in 256 of ssh2's ed25519 keys is malformed: it lacks a zero at the start of the public key.
  const key = utils.generateKeyPairSync("ecdsa", { bits: 256 });
  const forwarded: string[] = [];
  const server = new Server({ hostKeys: [key.private] }, (client) => {
    client.on("error", () => {});
    client.on("authentication", (login: { accept(): void }) => {
      onLoginStep?.();
      login.accept();
    });
    client.once("request", (_accept: unknown, reject: () => void) => {
      onLoginStep?.();
      reject();
    });
    client.on("session", (accept: Accept<EventEmitter>) => accept().on("exec", runProgram));
    if (forwards === "nothing") return;
    client.on("tcpip", (accept: Accept<Duplex>, reject: () => void, to: { destIP: string; destPort: number }) => {
      forwarded.push(`${to.destIP}:${to.destPort}`);
      if (forwards === "silently") return;
      const host = to.destIP === nameBehind ? "127.0.0.1" : to.destIP;
      const socket = net.connect({ host, port: to.destPort, allowHalfOpen: true });
      socket.once("error", reject);
      socket.once("connect", () => join(accept(), socket));
    });
  });
  const sockets = new Set<net.Socket>();
  const listener = net.createServer((socket) => {
    sockets.add(socket);
    socket.on("close", () => sockets.delete(socket));
    socket.on("error", () => {});
    server.injectSocket(socket);
  });
  await new Promise<void>((resolve) => listener.listen(0, "127.0.0.1", resolve));
  const { port } = listener.address() as AddressInfo;
  const cut = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  return {
    port,
    known: `[127.0.0.1]:${port} ${key.public.split(" ", 2).join(" ")}\n`,
    forwarded,
    cut,
    [Symbol.asyncDispose]: async () => {
      cut();
      await new Promise((resolve) => listener.close(resolve));
    },
  };
}

function join(channel: Duplex, socket: net.Socket): void {
  channel.on("error", () => {});
  socket.on("error", () => channel.destroy());
  channel.pipe(socket).pipe(channel);
  channel.on("close", () => socket.destroy());
}

function runProgram(
  accept: Accept<Duplex & { readonly stderr: Writable; exit(code: number): void }>,
  _reject: () => void,
  { command }: { command: string },
): void {
  const channel = accept();
  const child = spawn("sh", ["-c", command]);
  channel.pipe(child.stdin);
  child.stdin.on("error", () => {});
  child.stdout.pipe(channel, { end: false });
  child.stderr.pipe(channel.stderr, { end: false });
  child.on("close", (code) => {
    channel.exit(code ?? 1);
    channel.end();
  });
}
