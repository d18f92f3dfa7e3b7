/** A socket that passes everything on to another one. Subclasses change what they need. */
import type { Socket, SocketHandlers } from "./runtime.ts";

export class ForwardingSocket implements Socket {
  protected readonly behind: Socket;

  constructor(behind: Socket) {
    this.behind = behind;
  }

  get localAddress(): string {
    return this.behind.localAddress;
  }

  get localPort(): number {
    return this.behind.localPort;
  }

  get remoteAddress(): string {
    return this.behind.remoteAddress;
  }

  get remotePort(): number {
    return this.behind.remotePort;
  }

  get bufferedBytes(): number {
    return this.behind.bufferedBytes;
  }

  handle(handlers: SocketHandlers): void {
    this.behind.handle(handlers);
  }

  write(bytes: Uint8Array): boolean {
    return this.behind.write(bytes);
  }

  pause(): void {
    this.behind.pause();
  }

  resume(): void {
    this.behind.resume();
  }

  end(): void {
    this.behind.end();
  }

  destroy(): void {
    this.behind.destroy();
  }
}
