/**
 * Whether errors are to be traced back to the program's sources: only code that is loaded afterwards is,
 * and every stack costs more.
 */
export function wantsStacks() {
  const asked = process.env.STORM_LAB_VERBOSE ?? "";
  return process.argv.some((word) => word === "--verbose" || word === "-v") || !["", "0", "false"].includes(asked);
}
