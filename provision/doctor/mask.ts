/** Removes secrets and the names of home folders from a report. */
import { redactSecrets } from "../../src/platform/base/index.ts";

const otherHome = /\/(?:home|Users)\/[^/\s"':,]+/g;

/** `homes` are folders that become `~`. `secrets` are masked wherever they appear. */
export function maskText(text: string, homes: readonly string[], secrets: Iterable<string> = []): string {
  let redacted = redactSecrets(text, secrets);
  for (const home of homes.filter((one) => one.length > 1).sort((a, b) => b.length - a.length))
    redacted = redacted.replaceAll(home, "~");
  return redacted.replace(otherHome, "~");
}
