/** Windows closes the window of a double-clicked program when it exits, so nobody could read its last output. */
import type { Text } from "../platform/i18n/index.ts";

export const closeWindowText = { en: "Press Enter to close this window.", zh: "按 Enter 键关闭这个窗口。" };

/** Waits for the Enter key. */
export async function keepWindowOpen(localize: (text: Text) => string): Promise<void> {
  // Read single keys, because a console in line mode may not take a line feed as the end of a line.
  if (process.stdin.isTTY) process.stdin.setRawMode(true);
  process.stderr.write(`\n${localize(closeWindowText)}\n`);
  for await (const keys of process.stdin) if (/[\r\n]/.test(String(keys))) return;
}
