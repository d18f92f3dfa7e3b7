/**
 * Runs tests with other people's programs only on request, because they need a JDK, Maven,
 * Python and package registries.
 */

/** False: these tests run. Otherwise the reason why they do not. */
export const interopSkipped: string | false =
  process.env.STORM_LAB_INTEROP === "1"
    ? false
    : "needs a JDK, Maven and Python with their registries: set STORM_LAB_INTEROP=1";

// Java runs for seconds here, which is too short for its second compiler and its parallel collector to pay.
// Each Java process of a test reads this variable, whoever starts it, and says so on its standard error.
if (interopSkipped === false)
  process.env.JAVA_TOOL_OPTIONS = `-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData ${process.env.JAVA_TOOL_OPTIONS ?? ""}`;
