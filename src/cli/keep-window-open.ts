/** Windows closes the window of a double-clicked program when it exits, so nobody could read its last words. */
import type { Text } from "../platform/i18n/index.ts";

/** Waits for the Enter key. */
export async function keepWindowOpen(localize: (text: Text) => string): Promise<void> {
  process.stderr.write(`\n${localize({ en: "Press Enter to close this window.", zh: "按 Enter 键关闭这个窗口。" })}\n`);
  for await (const _line of process.stdin) return;
}
