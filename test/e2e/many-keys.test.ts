import { test } from "node:test";
import { countManyKeys, manyKeysTimeoutMs } from "./many-keys.ts";

test(
  "many keys in a changelog in SQLite stay exact through kills and a task count change",
  { timeout: manyKeysTimeoutMs },
  (context) => countManyKeys(context, (folder) => `sqlite:${folder}/counts.db`),
);
