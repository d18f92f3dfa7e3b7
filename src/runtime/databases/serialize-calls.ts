/** Makes a database execute calls one at a time, in order. */

import type { Database } from "../runtime.ts";
import { databaseClosedError } from "./errors.ts";

/** Wraps `database` to serialize calls, skip empty calls, reject calls after `close`, and close it only once. */
export function serializeCalls(database: Database): Database {
  let last: Promise<unknown> = Promise.resolve();
  let closed: Promise<void> | null = null;

  const next = <T>(ask: () => Promise<T>): Promise<T> => {
    if (closed !== null) return Promise.reject(databaseClosedError());
    const answer = last.then(ask);
    last = answer.catch(() => {});
    return answer;
  };

  return {
    get: (keys) => next(async () => (keys.length === 0 ? [] : database.get(keys))),
    write: (changes) => next(async () => (changes.size === 0 ? undefined : database.write(changes))),
    writeIf: (expected, changes) => next(() => database.writeIf(expected, changes)),
    scan: (prefix) => next(() => database.scan(prefix)),
    scanPage: (prefix, cursor) => next(() => database.scanPage(prefix, cursor)),
    run: (statements) => next(async () => (statements.length === 0 ? [] : database.run(statements))),
    close: () => {
      closed ??= next(() => database.close());
      return closed;
    },
  };
}
