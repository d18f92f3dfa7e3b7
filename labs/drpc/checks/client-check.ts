/** Runs the student's DRPC client with a page that nobody can know in advance. */
import {
  type Check,
  type CheckContext,
  deriveSeed,
  describeNotRunning,
  findProgramError,
  type Observation,
  refuse,
  runStudentProgram,
  type StepVerdict,
} from "storm-lab/lab";
import { reachOf } from "../solution/follower-graph.ts";
import { noAnswer } from "./function-check.ts";

/** How long a failed run of the same code is not repeated. The cluster may have caused the failure. */
const retryMs = 30_000;

/** Creates the check, which runs `storm-lab run` with `program` and a page. */
export function createClientCheck(...program: readonly string[]): Check {
  const expected = {
    en: "your client prints the cluster's result for any URL",
    zh: "对任意网页，你的客户端都能打印出集群给出的结果",
  };
  let last: { readonly key: string; readonly untilMs: number; readonly verdict: StepVerdict } | null = null;
  return async (context) => {
    const { clock } = context.runtime;
    const page = `http://example.org/${await deriveSeed(context)}`;
    const texts = { expected, where: `storm-lab run ${program.join(" ")} ${page}` };
    const topology = await context.cluster.findTopology("reach-drpc");
    if (topology === null) return { ...texts, met: false, seen: describeNotRunning("reach-drpc") };
    const key = `${topology.id} ${page}`;
    if (last?.key !== key || clock.monotonicMs() > last.untilMs) {
      const { verdict, isFinal } = await runClient(context, program, page);
      last = { key, verdict, untilMs: isFinal ? Infinity : clock.monotonicMs() + retryMs };
    }
    return { ...texts, ...last.verdict };
  };
}

async function runClient(
  context: CheckContext,
  program: readonly string[],
  page: string,
): Promise<{ verdict: StepVerdict; isFinal: boolean }> {
  const countCalls = async () => (await context.cluster.fetchDrpcCounts("reach")).executed;
  const before = await countCalls();
  const { lines, compileError, isFinished } = await runStudentProgram(context, [...program, page]);
  if (compileError !== null) return { verdict: { met: false, seen: compileError }, isFinal: true };
  const hasCalled = (await countCalls()) > before;
  const calls: Observation = hasCalled
    ? { en: "", zh: "" }
    : { reason: "no-call", en: '; the DRPC server received no call to "reach"', zh: "；服务器没有收到对 reach 的调用" };
  const answer = lines.find((line) => line.startsWith(`${page} -> `))?.split(" -> ")[1];
  if (answer !== undefined) {
    const right = `${reachOf(page)}`;
    const seen = {
      reason: ["wrong-result", calls.reason],
      en: `the client printed ${answer} for ${page}, whose reach is ${right}${calls.en}`,
      zh: `${page} 的 reach 是 ${right}，客户端打印的是 ${answer}${calls.zh}`,
    };
    return { verdict: { met: hasCalled && answer === right, seen }, isFinal: true };
  }
  const last = lines.at(-1) ?? "";
  const error: Observation = findProgramError(lines) ?? { en: last, zh: last };
  const verdict = isFinished
    ? refuse(
        ["no-result", error.reason],
        `the client did not print a result: ${error.en}`,
        `客户端没有打印结果：${error.zh}`,
      )
    : {
        ...noAnswer,
        seen: {
          reason: "client-running",
          en: `the client has not exited${calls.en}`,
          zh: `客户端还没有结束${calls.zh}`,
        },
      };
  return { verdict, isFinal: false };
}
