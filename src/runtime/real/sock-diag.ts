/**
 * Asks Linux about a single TCP socket. That takes microseconds, whereas reading /proc/net/tcp takes 4 to 25 ms. Node
 * has no netlink sockets, so the system calls go through koffi. Source: sock_diag(7) and netlink(7), on a little-endian
 * machine.
 */
import { requireKoffi } from "./koffi.ts";

/** One end of a TCP connection. */
export interface SocketEnd {
  /** A plain IPv4 or IPv6 address. */
  readonly address: string;
  readonly port: number;
}

/**
 * Returns the uid that owns the socket connected from `local` to `remote`, or null if no process holds such a socket.
 * Returns undefined if the kernel did not answer the question.
 */
export type SocketQuery = (local: SocketEnd, remote: SocketEnd) => number | null | undefined;

const addressFamilies = { inet: 2, inet6: 10, netlink: 16 } as const;
/** SOCK_DGRAM, SOCK_NONBLOCK and SOCK_CLOEXEC. The kernel responds before `send` returns. */
const socketType = 0x2 | 0x800 | 0x8_0000;
const netlinkSockDiag = 4;
const sockDiagByFamily = 20;
const requestFlag = 1;
const tcpProtocol = 6;
const listenState = 10;

/** The offsets in a netlink header followed by `inet_diag_req_v2`. */
const requestAt = { type: 4, flags: 6, sequence: 8, family: 16, protocol: 17, states: 20, id: 24, end: 72 } as const;
/** The offsets in `inet_diag_sockid`. */
const idAt = { localPort: 0, remotePort: 2, localAddress: 4, remoteAddress: 20, cookie: 40 } as const;
/** The offsets in a netlink header followed by `inet_diag_msg`. */
const responseAt = { type: 4, sequence: 8, state: 17, uid: 80, inode: 84, end: 88 } as const;
const responseBytesMax = 1024;

/** Opens a netlink socket for the life of this process. Returns null if koffi is missing or netlink is forbidden. */
export function openSocketQuery(): SocketQuery | null {
  const libc = loadLibc();
  const descriptor = libc?.socket(addressFamilies.netlink, socketType, netlinkSockDiag) ?? -1;
  if (libc === null || descriptor < 0) return null;
  const response = Buffer.alloc(responseBytesMax);
  let sequence = 0;
  return (local, remote) => {
    sequence = (sequence + 1) >>> 0;
    const request = encodeRequest(sequence, local, remote);
    if (libc.send(descriptor, request, request.length, 0) !== request.length) return undefined;
    const length = libc.recv(descriptor, response, response.length, 0);
    // An error response is ambiguous: ENOENT means either "no such socket" or "the tcp_diag module is not loaded".
    const isAnswer =
      length >= responseAt.end &&
      response.readUInt16LE(responseAt.type) === sockDiagByFamily &&
      response.readUInt32LE(responseAt.sequence) === sequence;
    if (!isAnswer) return undefined;
    // If the connection is gone, the kernel may describe a listener on the same port. A closed socket has inode 0.
    const hasOwner = response[responseAt.state] !== listenState && response.readUInt32LE(responseAt.inode) !== 0;
    return hasOwner ? response.readUInt32LE(responseAt.uid) : null;
  };
}

function encodeRequest(sequence: number, local: SocketEnd, remote: SocketEnd): Buffer {
  const request = Buffer.alloc(requestAt.end);
  request.writeUInt32LE(request.length, 0);
  request.writeUInt16LE(sockDiagByFamily, requestAt.type);
  request.writeUInt16LE(requestFlag, requestAt.flags);
  request.writeUInt32LE(sequence, requestAt.sequence);
  request[requestAt.family] = local.address.includes(":") ? addressFamilies.inet6 : addressFamilies.inet;
  request[requestAt.protocol] = tcpProtocol;
  request.writeInt32LE(-1, requestAt.states);
  const id = request.subarray(requestAt.id);
  id.writeUInt16BE(local.port, idAt.localPort);
  id.writeUInt16BE(remote.port, idAt.remotePort);
  id.set(encodeAddress(local.address), idAt.localAddress);
  id.set(encodeAddress(remote.address), idAt.remoteAddress);
  // INET_DIAG_NOCOOKIE.
  id.fill(0xff, idAt.cookie);
  return request;
}

function encodeAddress(address: string): Uint8Array {
  if (!address.includes(":")) return Uint8Array.from(address.split("."), Number);
  const [head = [], tail = []] = address.split("::").map((part) => (part === "" ? [] : part.split(":")));
  const groups = [...head, ...new Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  return Buffer.from(groups.map((group) => group.padStart(4, "0")).join(""), "hex");
}

interface Libc {
  socket(domain: number, type: number, protocol: number): number;
  send(descriptor: number, bytes: Buffer, length: number, flags: number): number;
  recv(descriptor: number, bytes: Buffer, length: number, flags: number): number;
}

function loadLibc(): Libc | null {
  try {
    // Null stands for the symbols that this process has already loaded, so this works with glibc and with musl.
    const libc = requireKoffi().load(null);
    return {
      socket: libc.func("int socket(int, int, int)"),
      send: libc.func("long send(int, const void *, size_t, int)"),
      recv: libc.func("long recv(int, void *, size_t, int)"),
    };
  } catch {
    // Best effort: koffi is optional on Linux, where /proc gives the same answers more slowly.
    return null;
  }
}
