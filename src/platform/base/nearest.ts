/** Finds "did you mean" suggestions for a misspelled word. */
import { distance as editDistance } from "fastest-levenshtein";

/** Returns the candidate with the smallest case-insensitive edit distance, or null if it exceeds `distanceMax`. */
export function findNearest(input: string, candidates: readonly string[], distanceMax: number): string | null {
  let best: string | null = null;
  let bestDistance = distanceMax + 1;
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - input.length) >= bestDistance) continue;
    const distance = editDistance(input.toLowerCase(), candidate.toLowerCase());
    if (distance < bestDistance) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}
