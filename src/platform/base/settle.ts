/**
 * Like `Promise.all`, but it rejects only when all have settled.
 * So a caller that cleans up after a failure meets no work under way.
 */
export async function settleAll(promises: readonly Promise<unknown>[]): Promise<void> {
  for (const result of await Promise.allSettled(promises)) if (result.status === "rejected") throw result.reason;
}
