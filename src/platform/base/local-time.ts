/** Formats times for tables and receipts. */

/** Returns a time such as `2026-03-09 14:05:00`, in this computer's time zone. */
export function formatLocalTime(atMs: number): string {
  return new Date(atMs).toLocaleString("sv");
}
