/**
 * A reporter of `node --test` that sends each event to the process which has started the run.
 * scripts/test/run-group.ts is that process.
 */
import type { TestEvent } from "node:test/reporters";

export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const { type, data } of events) {
    // Skip a suite's failure: its failed tests were already sent, and its own error does not survive serialization.
    const error = type === "test:fail" ? (data.details.error as Error & { failureType?: string }) : undefined;
    if (/^test:(pass|fail|diagnostic|summary)$/.test(type) && error?.failureType !== "subtestsFailed")
      process.send?.({ type, data });
  }
  yield "";
}
