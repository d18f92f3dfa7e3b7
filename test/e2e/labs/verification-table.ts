/** Says which test file runs `lab verify` for each lab and language. A tidy test compares this with the catalog. */
import { relative } from "node:path";
import { must } from "../../../src/platform/base/index.ts";
import type { LabLanguage } from "../../../src/teaching/lab-engine/index.ts";
import { isSoak, repositoryRoot } from "../../kit/index.ts";

type LabIds = Partial<Record<LabLanguage, readonly string[]>>;

interface Verification {
  readonly id: string;
  readonly language: string;
}

/**
 * `test:all` verifies each lab once: the word count in Java, which our first users write, and the others in TypeScript,
 * which is cheaper. The keys are paths below test/, without `.test.ts`.
 */
const inEveryRun: Readonly<Record<string, LabIds>> = {
  "e2e/labs/verify-first-labs": { typescript: ["five-minutes", "drpc", "daemons"] },
  "e2e/labs/verify-topologies": { typescript: ["groupings", "parallelism", "python"] },
  "e2e/labs/verify-guarantees": { typescript: ["acking", "exactly-once"] },
  "e2e/labs/verify-parts": { typescript: ["scheduler", "skew", "sink"] },
  "e2e/labs/verify-without-cluster": { typescript: ["zookeeper", "zeromq", "simulated", "acker", "election", "lock"] },
  "e2e/labs/verify-graded": { typescript: ["ledger", "trending", "join"] },
  "interop/labs/verify-first-labs": { java: ["word-count"] },
  "interop/services/pipeline-lab": { typescript: ["pipeline"] },
  "interop/services/access-log-lab": { typescript: ["access-log"] },
  // This lab changes machines, so its file runs the command itself.
  "hosts/three-hosts-lab": { typescript: ["three-hosts"] },
};

/** The soak adds each lab's other language. Each file should take at most about five minutes. */
const inSoak: Readonly<Record<string, LabIds>> = {
  "e2e/labs/verify-first-labs": { typescript: ["word-count"] },
  "interop/labs/verify-first-labs": { java: ["five-minutes", "drpc"] },
  "interop/labs/verify-topologies-soak": { java: ["groupings", "parallelism", "python"] },
  "interop/labs/verify-guarantees-soak": { java: ["acking", "exactly-once"] },
  "interop/labs/verify-zookeeper-soak": { java: ["zookeeper", "lock"] },
  "interop/labs/verify-ledger-soak": { java: ["ledger"] },
  "interop/labs/verify-trending-soak": { java: ["trending"] },
  "interop/labs/verify-join-soak": { java: ["join"] },
  "interop/services/pipeline-lab": { java: ["pipeline"] },
  "interop/services/access-log-lab": { java: ["access-log"] },
};

/** The absolute paths of the test files in the table. */
export const verificationFiles = Object.keys({ ...inEveryRun, ...inSoak }).map(
  (name) => `${repositoryRoot}/test/${name}.test.ts`,
);

/** The labs that the gate verifies because a change has touched them, or undefined in any other run. */
const changedLabs = process.env.STORM_LAB_CHANGED_LABS?.split(",");

/** Returns the labs of the test file with this absolute path. A file of the soak has its labs whenever it runs. */
export function listVerifications(
  file: string,
  includesSoak = isSoak || changedLabs !== undefined || file.endsWith("-soak.test.ts"),
): Verification[] {
  const name = relative(`${repositoryRoot}/test`, file).replaceAll("\\", "/").replace(".test.ts", "");
  must(inEveryRun[name] ?? inSoak[name], `the labs of ${name}`);
  return [...(includesSoak ? [inSoak] : []), inEveryRun]
    .flatMap((table) => Object.entries(table[name] ?? {}))
    .flatMap(([language, ids]) => ids.map((id) => ({ id, language })))
    .filter(({ id }) => changedLabs?.includes(id) ?? true);
}
