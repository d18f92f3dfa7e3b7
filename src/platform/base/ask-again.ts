/** On a busy machine, a working daemon may miss a deadline, and so may the process that asks it. */

const attemptsMax = 3;

/**
 * Calls `ask` again while `isInDoubt` says so of its answer, three times at most. Returns the last answer. There is no
 * pause: a missed deadline has taken its time, and a refused connection needs none.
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
