/** Decides whether a case has become slower than the baseline. */

/** The fraction of the baseline's speed below which a pair counts as slow. Noise is smaller; see bench/RESULTS.md. */
const ratioMin = 0.9;
/** The number of paired runs, out of five, that must agree. One is not enough, because JIT output varies. */
const majority = 3;

export interface SpeedComparison {
  readonly passed: boolean;
  readonly line: string;
}

/**
 * `ratios` has the present speed divided by the baseline's, for each pair so far.
 * Returns undefined while another pair is needed.
 */
export function judge(name: string, ratios: readonly number[]): SpeedComparison | undefined {
  const fast = ratios.filter((ratio) => Number.isFinite(ratio) && ratio >= ratioMin).length;
  if (fast < majority && ratios.length - fast < majority) return undefined;
  const passed = fast >= majority;
  const figures = ratios.map((ratio) => ratio.toFixed(2)).join(" ");
  return { passed, line: `${passed ? "✓" : "✗"} ${name}: ${figures} of the baseline's speed, limit ${ratioMin}` };
}
