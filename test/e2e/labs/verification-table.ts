/** Says which test file runs `lab verify` for each lab and language. A tidy test compares this with the catalog. */
import { relative } from "node:path";
import { must } from "../../../src/platform/base/index.ts";
import type { LabLanguage } from "../../../src/teaching/lab-engine/index.ts";
import { repositoryRoot } from "../../kit/index.ts";

type LabNumbers = Partial<Record<LabLanguage, readonly number[]>>;

/** The keys are paths below test/, without `.test.ts`. Each file should take at most about five minutes. */
export const verifications: Readonly<Record<string, LabNumbers>> = {
  "e2e/labs/verify-first-labs": { typescript: [1, 2, 6, 8] },
  "e2e/labs/verify-topologies": { typescript: [3, 4, 12] },
  "e2e/labs/verify-guarantees": { typescript: [5, 14] },
  "e2e/labs/verify-parts": { typescript: [17, 18, 19] },
  "e2e/labs/verify-without-cluster": { typescript: [7, 9, 10, 15, 16, 23] },
  "e2e/labs/verify-projects": { typescript: [20, 21, 22] },
  "interop/labs/verify-first-labs": { java: [2, 6] },
  "interop/labs/verify-topologies": { java: [3, 4, 12] },
  "interop/labs/verify-guarantees": { java: [5, 14] },
  "interop/labs/verify-zookeeper": { java: [7, 23] },
  "interop/labs/verify-project": { java: [20] },
  "interop/labs/verify-trending": { java: [21] },
  "interop/labs/verify-join": { java: [22] },
  "interop/services/pipeline-lab": { typescript: [24], java: [24] },
  // These two labs change machines and engines, so their files run the command themselves.
  "hosts/three-hosts-lab": { typescript: [11] },
  "interop/engines/real-thing-lab": { typescript: [13] },
};

/** Returns the row of the test file with this absolute path. */
export function listVerifications(file: string): { readonly number: number; readonly language: string }[] {
  const name = relative(`${repositoryRoot}/test`, file).replaceAll("\\", "/").replace(".test.ts", "");
  return Object.entries(must(verifications[name], `the labs of ${name}`)).flatMap(([language, numbers]) =>
    numbers.map((number) => ({ number, language })),
  );
}
