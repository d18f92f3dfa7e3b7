/** A server that was started ends once, however often it is stopped. */
export type Shutdown = Readonly<ReturnType<typeof createShutdown>>;

/** `close` does the work. */
export function createShutdown(close: () => Promise<void>) {
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  let stopping: Promise<void> | null = null;
  return {
    /** Resolves after `stop`. */
    ended,
    /** Ends the server. Further calls have no effect. */
    stop() {
      stopping ??= close().then(resolve);
      return stopping;
    },
  };
}
