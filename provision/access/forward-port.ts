/** Lets programs of this machine, such as a browser, reach a port of a cluster the way storm-lab does: through SSH. */
import { loopbackAddress, type Net, type Socket } from "../../src/runtime/index.ts";

export interface PortForward extends AsyncDisposable {
  /** The port on this machine's loopback address. */
  readonly port: number;
}

const connectTimeoutMs = 10_000;

/** Uses the same port number here if it is free. `onError` gets the reason for each connection that could not be passed on. */
export async function forwardPort(
  net: Net,
  host: string,
  port: number,
  onError: (error: unknown) => void,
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
  const listener = await listen(port).catch(() => listen(0));
  return {
    port: listener.port,
    [Symbol.asyncDispose]: () => {
      for (const socket of sockets) socket.destroy();
      return listener.close();
    },
  };
}
