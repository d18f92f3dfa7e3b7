/** Checks the topology that the program in a jar submits. */
import type { BuildEvent, JarOptions, JavaContext } from "../../../java/index.ts";
import { runCheck } from "../check.ts";
import type { FileCheckContext } from "../check-file.ts";
import type { CheckOptions } from "../check-options.ts";
import { outsideRefusedError } from "../errors.ts";
import type { CheckReport } from "../report.ts";
import { type JavaRunnerOptions, openJavaRunner } from "./java-runner.ts";

/**
 * Checks a jar's topology, and returns the report. Throws SL-CHECK-OUTSIDE, the errors of `openJavaRunner`,
 * SL-JAR-FAILED if a task throws without a fault, and the signal's reason.
 */
export async function checkJar(
  program: JarOptions & Pick<JavaRunnerOptions, "services" | "allowedHosts">,
  options: CheckOptions,
  context: FileCheckContext & JavaContext<BuildEvent>,
): Promise<CheckReport> {
  await using runner = await openJavaRunner(context, { ...options, ...program, signal: context.signal });
  const { outside } = runner.topology;
  if (outside.length > 0 && !(await context.confirmOutside(outside))) throw outsideRefusedError(outside);
  return await runCheck(runner, options, context);
}
