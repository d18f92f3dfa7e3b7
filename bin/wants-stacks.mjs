/** Decides whether to enable source maps. They apply only to code loaded later, and slow down each stack trace. */
export function wantsStacks() {
  const asked = process.env.STORM_LAB_VERBOSE ?? "";
  return process.argv.some((word) => word === "--verbose" || word === "-v") || !["", "0", "false"].includes(asked);
}
