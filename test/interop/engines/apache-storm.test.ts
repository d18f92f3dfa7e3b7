/** Checks that Apache Storm on Apache ZooKeeper satisfies the engine contract, as described in docs/engines.md. */
import { checkLostCode, checkScripts } from "./apache-daemon-cases.ts";
import { quickJava } from "./engine.ts";
import { describeEngine } from "./engine-contract.ts";
import { checkFeatures, checkLackingFeature } from "./feature-cases.ts";
import { checkFurtherGroupings, checkLabGroupings } from "./grouping-cases.ts";
import { checkPythonSplit } from "./python-case.ts";
import { listSolutionCases } from "./solution-cases.ts";
import { checkEventTime, checkFailedStart } from "./state-cases.ts";
import { checkEndsAfterWait, checkSurvivesKills, isRebalanced } from "./tracked-cases.ts";

/** Overrides the Apache Storm to test: a version, an archive or a folder, as for `apache.storm` in cluster.yaml. */
const named = process.env.STORM_LAB_APACHE_STORM;
const storm = named === undefined ? "" : `apache: { storm: ${JSON.stringify(named)} }\n`;
const plan = `engine: apache-storm\n${storm}zookeeper: { engine: apache, servers: 1 }\nsupervisors: { count: 1 }\n`;

/** `checkFeatures` has each grouping, and event time reaches Storm in the same way as the rest of Trident. */
const repeated = [checkLabGroupings, checkEventTime];
/** Apache's own daemons and workers decide the outcome of these cases, so they change only with its version. */
const ofApache = [checkFurtherGroupings, checkPythonSplit, checkSurvivesKills, isRebalanced, checkEndsAfterWait];

describeEngine(
  "Apache Storm",
  `${plan}${quickJava}  topology.component.resources.onheap.memory.mb: 64\n`,
  {
    "a submit fails with the error of a bolt that cannot start": checkFailedStart,
    "every feature that docs/engines.md lists as supported works": checkFeatures,
    "an unsupported feature is refused at submit with SL-ENGINE-LACKS": checkLackingFeature,
    ...(await listSolutionCases()),
    "nimbus gets lost code back from the supervisor": checkLostCode,
    "the cluster's scripts stop and start it with its topology": checkScripts,
  },
  (check) => [...repeated, ...ofApache].includes(check),
);
