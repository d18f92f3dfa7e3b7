/**
 * Like `Promise.all`, but rejects only after all promises have settled, so that cleanup cannot race with running work.
 */
export async function settleAll(promises: readonly Promise<unknown>[]): Promise<void> {
  for (const result of await Promise.allSettled(promises)) if (result.status === "rejected") throw result.reason;
}
