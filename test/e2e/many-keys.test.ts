import { test } from "node:test";
import { countManyKeys, manyKeysTimeoutMs } from "./many-keys.ts";

test(
  "many keys in a changelog in SQLite stay exact through kills and another number of tasks",
  { timeout: manyKeysTimeoutMs },
  (context) => countManyKeys(context, (folder) => `sqlite:${folder}/counts.db`),
);
