/** Decides whether a case has become slower than the baseline. */

/**
 * A pair of processes is slow below this part of the baseline's speed.
 * Two processes of one build differ by less; see bench/RESULTS.md.
 */
const ratioMin = 0.9;
/** No two processes compile to the same code. So the majority of five pairs decides. */
const majority = 3;

export interface Verdict {
  readonly passed: boolean;
  readonly line: string;
}

/**
 * `ratios` has the present speed divided by the baseline's, for each pair so far.
 * Returns undefined while another pair is needed.
 */
export function judge(name: string, ratios: readonly number[]): Verdict | undefined {
  const fast = ratios.filter((ratio) => Number.isFinite(ratio) && ratio >= ratioMin).length;
  if (fast < majority && ratios.length - fast < majority) return undefined;
  const passed = fast >= majority;
  const figures = ratios.map((ratio) => ratio.toFixed(2)).join(" ");
  return { passed, line: `${passed ? "✓" : "✗"} ${name}: ${figures} of the baseline's speed, limit ${ratioMin}` };
}
