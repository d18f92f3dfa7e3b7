/**
 * Implements the chroot suffix of a connect string: with `host:port/app`, the client's `/config` is `/app/config` on
 * the servers. Paths are translated transparently at the session level. Source: ZooKeeper's ConnectStringParser.
 */
import type { ClientRequest } from "../../platform/wire/zookeeper/index.ts";
import { checkPath } from "./paths.ts";
import type { Outcome, SessionAdapter } from "./session-adapter.ts";

/** Returns the `/app` of `host:port,host:port/app`, or null if there is no chroot. Throws SL-ZK-BAD-ARGUMENTS. */
export function parseChroot(connectString: string): string | null {
  const slash = connectString.indexOf("/");
  const root = slash < 0 ? "/" : connectString.slice(slash).trim();
  checkPath(root);
  return root === "/" ? null : root;
}

/** Wraps an adapter so that all paths are relative to `root`. */
export function withChroot(root: string, adapter: SessionAdapter): SessionAdapter {
  const toServer = (path: string) => (path === "/" ? root : `${root}${path}`);
  const toClient = (path: string) => {
    if (path === root) return "/";
    return path.startsWith(`${root}/`) ? path.slice(root.length) : path;
  };
  return {
    ...adapter,
    open(runtime, options, listener) {
      const getWatches = () => {
        const { paths, sinceZxid } = options.getWatches();
        const moved = Object.entries(paths).map(([kind, each]) => [kind, each.map(toServer)]);
        return { paths: Object.fromEntries(moved) as typeof paths, sinceZxid };
      };
      const onEvent: typeof listener.onEvent = (received) =>
        listener.onEvent({ ...received, path: toClient(received.path) });
      const session = adapter.open(runtime, { ...options, getWatches }, { ...listener, onEvent });
      return {
        isReady: () => session.isReady(),
        send: <R extends ClientRequest>(request: R, done: (outcome: Outcome<R>) => void) =>
          session.send(withPaths(request, toServer), ({ error, reply }) =>
            done({ error, reply: reply && withPaths(reply, toClient) } as Outcome<R>),
          ),
        addAuth: (auth) => session.addAuth(auth),
        close: (deadlineMs) => session.close(deadlineMs),
      };
    },
  };
}

/** The fields of requests and replies that contain paths. */
interface Record {
  readonly path?: string;
  readonly paths?: readonly string[];
  readonly operations?: readonly Record[];
  readonly results?: readonly Record[];
}

function withPaths<T extends object>(record: T, move: (path: string) => string): T {
  const { path, paths, operations, results }: Record = record;
  return {
    ...record,
    ...(path === undefined ? {} : { path: move(path) }),
    ...(paths === undefined ? {} : { paths: paths.map(move) }),
    ...(operations === undefined ? {} : { operations: operations.map((each) => withPaths(each, move)) }),
    ...(results === undefined ? {} : { results: results.map((each) => withPaths(each, move)) }),
  };
}
