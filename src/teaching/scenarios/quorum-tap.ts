/** Passively captures the packets that a ZooKeeper server receives from its leader or followers. */
import { decodeProposal } from "../../platform/wire/zookeeper/index.ts";
import {
  getPacketName,
  packetType,
  type QuorumPacket,
  QuorumStream,
} from "../../platform/wire/zookeeper/quorum/index.ts";
import { ForwardingSocket, type Runtime, type Socket, type SocketHandlers } from "../../runtime/index.ts";

/** The port on which a simulated leader accepts its followers. */
const quorumPort = 2888;

/** Gets each packet that arrives, and the sender's address. */
type PacketListener = (packet: QuorumPacket, fromAddress: string) => void;

export function tapQuorumPort(runtime: Runtime, onPacket: PacketListener): Runtime {
  const { net } = runtime;
  const wrapSocket = (socket: Socket, port: number): Socket =>
    port === quorumPort ? new TappedSocket(socket, onPacket) : socket;
  return {
    ...runtime,
    net: {
      listen: (options, onConnection) =>
        net.listen(options, (socket) => onConnection(wrapSocket(socket, options.port))),
      connect: async (options) => wrapSocket(await net.connect(options), options.port),
    },
  };
}

/** Returns the packet's name and zxid, and the path that a proposal creates. */
export function formatPacket({ type, zxid, data }: QuorumPacket): string {
  const name = getPacketName(type);
  if (zxid < 0) return name;
  const text = `${name.padEnd(12)} 0x${zxid.toString(16)}`;
  if (type !== packetType.proposal || data === null) return text;
  const { txn } = decodeProposal(data);
  return `${text}  ${txn.kind}${txn.kind === "create" ? ` ${txn.path}` : ""}`;
}

class TappedSocket extends ForwardingSocket {
  readonly #onPacket: PacketListener;
  /** Null after SNAP, because the snapshot that follows is not framed as packets. */
  #stream: QuorumStream | null = new QuorumStream();

  constructor(socket: Socket, onPacket: PacketListener) {
    super(socket);
    this.#onPacket = onPacket;
  }

  override handle(handlers: SocketHandlers): void {
    this.behind.handle({
      ...handlers,
      data: (bytes) => {
        this.#read(bytes);
        handlers.data(bytes);
      },
    });
  }

  #read(bytes: Uint8Array): void {
    this.#stream?.push(bytes);
    while (this.#stream !== null) {
      const packet = this.#stream.next();
      if (packet === null) return;
      this.#onPacket(packet, this.remoteAddress);
      if (packet.type === packetType.snap) this.#stream = null;
    }
  }
}
