/** Checks that a cluster of storm-lab satisfies the engine contract. */
import { checkBackPressure } from "./back-pressure-case.ts";
import { quickJava } from "./engine.ts";
import { describeEngine } from "./engine-contract.ts";
import { checkJavaWordCount, checkRejectsLarge } from "./java-case.ts";
import { checkMixedTopology } from "./mixed-case.ts";
import { checkWordCount } from "./word-count-case.ts";

/** Makes workers poll for new credentials every second. */
const forMixed = "  task.credentials.poll.secs: 1\n";

describeEngine(
  "storm-lab",
  `zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n${quickJava}${forMixed}`,
  {
    "a Java word count counts each word, and survives kill -9": checkJavaWordCount,
    "a Java topology that is too large is refused with that reason": checkRejectsLarge,
    "a Java topology with Python and TypeScript gets what Storm gives it, and obeys every command": checkMixedTopology,
    "Java counts are exact under back pressure, before and after a kill": (engine) =>
      checkBackPressure((...args) => engine.run(args)),
  },
  // test/e2e has each case in TypeScript on this engine.
  (check) => check !== checkWordCount,
);
