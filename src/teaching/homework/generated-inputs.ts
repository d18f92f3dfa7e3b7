/** Generates a lab's hidden inputs from seeds. docs/homework.md describes the generators. */
import { createInputRandom } from "../lab-engine/index.ts";

/**
 * Returns the text of each input of a generator, by its file name. `name` is the generator's file name without `.ts`.
 * Returns null if `exports` is not a generator, and throws what the generator throws.
 */
export function generateInputs(name: string, { seeds, generate }: Record<string, unknown>): Map<string, string> | null {
  if (typeof generate !== "function" || !Array.isArray(seeds) || seeds.length === 0) return null;
  const inputs = new Map<string, string>();
  for (const [index, seed] of seeds.entries()) {
    const lines: unknown = Number.isSafeInteger(seed) ? generate(createInputRandom(seed)) : null;
    if (!Array.isArray(lines) || !lines.every((line) => typeof line === "string")) return null;
    // Students see the name in their reports, so it must not reveal the seed.
    inputs.set(`${name}-${index + 1}.txt`, lines.map((line) => `${line}\n`).join(""));
  }
  return inputs;
}
