/**
 * Passes the connections to a port of this machine on to another port. With a `Net` over SSH, a browser so reaches a
 * cluster.
 */
import { type ListenOptions, loopbackAddress, type Net, type Socket } from "../../src/runtime/index.ts";

export interface PortForward extends AsyncDisposable {
  /** The port on this machine. */
  readonly port: number;
}

const connectTimeoutMs = 10_000;

/**
 * `onError` gets the reason for each connection that could not be passed on. `from`: where to listen. Default: on
 * loopback, at the same port number if it is free.
 */
export async function forwardPort(
  net: Net,
  host: string,
  port: number,
  onError: (error: unknown) => void,
  from?: ListenOptions,
): Promise<PortForward> {
  const sockets = new Set<Socket>();
  const onConnection = (local: Socket): void => {
    let remote: Socket | null = null;
    const pipe = (from: Socket, getOther: () => Socket | null) => {
      sockets.add(from);
      from.handle({
        data: (bytes) => getOther()?.write(bytes) === false && from.pause(),
        drain: () => getOther()?.resume(),
        end: () => getOther()?.end(),
        close: () => {
          sockets.delete(from);
          getOther()?.end();
          getOther()?.resume();
        },
      });
    };
    pipe(local, () => remote);
    local.pause();
    net.connect({ host, port, timeoutMs: connectTimeoutMs }).then(
      (socket) => {
        remote = socket;
        pipe(socket, () => local);
        if (sockets.has(local)) local.resume();
        else socket.destroy();
      },
      (error: unknown) => {
        onError(error);
        local.destroy();
      },
    );
  };
  const listen = (own: number) => net.listen({ host: loopbackAddress, port: own }, onConnection);
  const listener = await (from === undefined ? listen(port).catch(() => listen(0)) : net.listen(from, onConnection));
  return {
    port: listener.port,
    [Symbol.asyncDispose]: () => {
      for (const socket of sockets) socket.destroy();
      return listener.close();
    },
  };
}
