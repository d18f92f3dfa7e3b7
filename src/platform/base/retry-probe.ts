/** Retries inconclusive health probes, because on a busy machine even a healthy daemon can miss a deadline. */

const attemptsMax = 3;

/**
 * Calls `ask` up to three times, while `isInconclusive` returns true for the result, and returns the last result.
 * There is no delay between attempts, because a timeout has already waited and a refused connection needs no wait.
 *
 * @example
 * const mode = await retryProbe(() => askServerMode(runtime, server), (answer) => answer === null);
 */
export async function retryProbe<T>(
  ask: () => Promise<T>,
  isInconclusive: (answer: T) => boolean | Promise<boolean>,
): Promise<T> {
  let answer = await ask();
  for (let attempts = 1; attempts < attemptsMax && (await isInconclusive(answer)); attempts++) answer = await ask();
  return answer;
}
