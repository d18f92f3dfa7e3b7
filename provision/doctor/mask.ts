/** Removes secrets and the names of home folders from a report. */
import { redactSecrets } from "../../src/platform/base/index.ts";

const otherHome = /\/(?:home|Users)\/[^/\s"':,]+/g;

/** Replaces the `homes` folders with `~`, and masks every occurrence of `secrets`. */
export function maskText(text: string, homes: readonly string[], secrets: Iterable<string> = []): string {
  let redacted = redactSecrets(text, secrets);
  // Programs of Windows write backslashes, and JSON doubles them.
  const forms = homes
    .filter((home) => home.length > 1)
    .flatMap((home) => ["/", "\\", "\\\\"].map((separator) => home.replaceAll("/", separator)));
  for (const home of forms.sort((a, b) => b.length - a.length)) redacted = redacted.replaceAll(home, "~");
  return redacted.replace(otherHome, "~");
}
