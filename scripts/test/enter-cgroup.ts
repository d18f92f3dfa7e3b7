/** Moves this process into the cgroup whose folder is the query of this module's URL. See cgroup.ts. */
import { writeFileSync } from "node:fs";
import { basename } from "node:path";

const folder = new URL(import.meta.url).search.slice(1);
writeFileSync(`${folder}/processes/cgroup.procs`, `${process.pid}`);
process.env.STORM_LAB_TEST_CGROUP = basename(folder);
