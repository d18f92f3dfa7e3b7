/**
 * Checks that words are counted exactly once, while workers, supervisors, nimbuses and ZooKeeper servers are killed
 * with kill -9. The counts are in SQLite. STORM_LAB_TRIDENT_KILL_SECONDS sets the length.
 */

import { test } from "node:test";
import { timeouts } from "../kit/index.ts";
import { countUnderKills } from "./trident-kills.ts";

const seconds = Number(process.env.STORM_LAB_TRIDENT_KILL_SECONDS ?? 15);

test(
  "Trident counts every word exactly once in SQLite while processes are killed",
  { timeout: seconds * 2000 + timeouts.job },
  (context) => countUnderKills(context, { seconds, database: (folder) => `sqlite:${folder}/counts.db` }),
);
