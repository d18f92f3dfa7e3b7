/** Retries inconclusive health probes, because on a busy machine even a healthy daemon can miss a deadline. */

const attemptsMax = 3;

/**
 * Calls `ask` up to three times, while `isInDoubt` returns true for the result, and returns the last result. There is
 * no delay between attempts, because a timeout has already waited and a refused connection is unlikely to change.
 *
 * @example
 * const mode = await askAgain(() => askServerMode(runtime, server), (answer) => answer === null);
 */
export async function askAgain<T>(
  ask: () => Promise<T>,
  isInDoubt: (answer: T) => boolean | Promise<boolean>,
): Promise<T> {
  let answer = await ask();
  for (let attempts = 1; attempts < attemptsMax && (await isInDoubt(answer)); attempts++) answer = await ask();
  return answer;
}
