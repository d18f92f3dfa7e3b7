/** A table of faults, and the check that `status`, `doctor`, `lab check`, the dashboard and the page agree on each. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Language } from "../../src/platform/i18n/index.ts";
import { causeTexts, type ProblemCode } from "../../src/storm/health/index.ts";
import { type Severity, type Subject, severityMarks } from "../../src/storm/health/report.ts";
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import {
  eventually,
  pattern,
  type RunningProcess,
  testLanguage,
  textPattern,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import type { TestTerminal } from "../tui/terminal.ts";
import type { Page } from "./browser.ts";

/** Returns a pattern for a part of a problem's sentence. The JSON of some commands is always in English. */
type Sentence = (language: Language) => RegExp;

export interface Fault {
  /** The command lines that cause the fault. `FILE` stands for the faulty topology. */
  readonly commands: readonly string[];
  /** The command line that repairs the fault. */
  readonly repair: string;
  readonly severity: Severity;
  readonly subject: Subject;
  readonly sentence: Sentence;
  /** The text after the subject's status symbol in the overviews. */
  readonly label: string;
}

export interface Views {
  readonly start: (args: readonly string[]) => RunningProcess;
  /** The path of the faulty topology. */
  readonly file: string;
  readonly dashboard: TestTerminal;
  readonly page: Page;
}

const problemsTitle = pattern`┌ ${dashboardMessages.problems} ─`;

/** No sentence is wrapped on a screen of this size. */
export const dashboardSize = { columns: 240, rows: 60 };

/** Matches the sentence of a problem. */
export function matchProblem(code: ProblemCode, values: Parameters<typeof textPattern>[1]): Sentence {
  return (language) => problemPattern(code, values, language);
}

function matchFailures(kind: keyof typeof causeTexts, percent: number | RegExp): Sentence {
  return (language) => {
    const cause = textPattern(causeTexts[kind].what, { bolt: "sink" }, language);
    return matchProblem("SL-DOCTOR-TUPLES-FAILED", { percent, component: "numbers", cause })(language);
  };
}

function breakDaemon(how: string, daemon: string, node: string, label: string): Fault {
  const subject = { role: daemon.slice(0, -1), daemon, node };
  const commands = [`fault ${how} ${daemon}`];
  return { commands, repair: "fault heal", severity: "error", subject, sentence: () => new RegExp(daemon), label };
}

function submit(mistake: string, severity: Severity, sentence: Sentence, options = ""): Fault {
  const subject = mistake === "good" ? { topology: mistake } : { topology: mistake, component: "sink" };
  const commands = [`submit --no-wait ${options} FILE ${mistake}`];
  return { commands, repair: `kill ${mistake} -w 0`, severity, subject, sentence, label: "ACTIVE" };
}

export const faults = {
  "a bolt never acks": submit("no-ack", "error", matchFailures("unacked", 100)),
  "a bolt fails every tenth tuple": submit("fails", "warning", matchFailures("failed", /\d+/)),
  "a bolt throws": submit(
    "throws",
    "error",
    matchProblem("SL-DOCTOR-COMPONENT-ERROR", {
      component: "sink",
      topology: "throws",
      error: /.*no such table.* \((topology.ts|Faulty.java):\d+\)/,
    }),
  ),
  "a bolt misses a file": submit("no-file", "error", matchProblem("SL-DOCTOR-FILE-MISSING", { error: /.*words\.txt/ })),
  "an error is over": submit("once", "resolved", matchProblem("SL-DOCTOR-RECOVERED", { error: /.*one bad line/ })),
  "a window has dropped a tuple": submit(
    "late",
    "error",
    matchProblem("SL-DOCTOR-RESULTS", { topology: "late", error: /.* 1 .*tuple/ }),
  ),
  "there are too few slots": submit(
    "good",
    "warning",
    matchProblem("SL-DOCTOR-SLOTS", { workers: 2, wanted: 3 }),
    "--conf topology.workers=3",
  ),
  "a topology names a wrong host": submit(
    "good",
    "error",
    matchProblem("SL-DOCTOR-TOPOLOGY-HOST", { host: "nowhere" }),
    "--conf storm-lab.topology.host=nowhere",
  ),
  "DRPC is killed": breakDaemon("kill", "drpc1", "node1", "DRPC"),
  "DRPC is paused": breakDaemon("pause", "drpc1", "node1", "DRPC"),
  "a supervisor is killed": breakDaemon("kill", "supervisor2", "node3", "supervisor"),
  "a supervisor is paused": breakDaemon("pause", "supervisor1", "node2", "supervisor"),
  "a node is cut off": {
    commands: ["fault partition node3"],
    repair: "fault heal",
    severity: "error",
    subject: { role: "host", node: "node3" },
    sentence: matchProblem("SL-DOCTOR-NETWORK-FAULT", { a: "node3" }),
    label: "supervisor",
  },
  "nimbus is killed": breakDaemon("kill", "nimbus1", "node1", "nimbus"),
  "nimbus is paused": breakDaemon("pause", "nimbus1", "node1", "nimbus"),
  "a ZooKeeper server is killed": breakDaemon("kill", "zookeeper2", "node2", "ZooKeeper"),
  "ZooKeeper has no majority": {
    commands: ["fault kill zookeeper2", "fault kill zookeeper3"],
    repair: "fault heal",
    severity: "error",
    subject: { role: "zookeeper" },
    sentence: matchProblem("SL-DOCTOR-ZK-MAJORITY", { running: 1, servers: 3 }),
    label: "ZooKeeper",
  },
} satisfies Record<string, Fault>;

/** Causes the fault, checks all views, repairs it, and waits until no view shows a problem. */
export async function testFault(views: Views, fault: Fault): Promise<void> {
  for (const command of fault.commands) await runCommand(views, command);
  try {
    await assertShown(views, fault);
  } finally {
    await runCommand(views, fault.repair);
  }
  await waitUntilHealthy(views);
}

/** Starts the lab whose check is one of the views. */
export async function startLab({ start }: Views): Promise<void> {
  await waitForOutput(start(["lab", "start", join(import.meta.dirname, "diagnosis-lab")]), timeouts.command);
}

export function runCommand({ start, file }: Views, line: string): Promise<string> {
  return waitForOutput(start(line.split(/ +/).map((word) => (word === "FILE" ? file : word))), timeouts.largeCluster);
}

export async function assertShown(views: Views, fault: Omit<Fault, "commands" | "repair">): Promise<void> {
  const { dashboard, page } = views;
  const { severity, subject, label } = fault;
  const sentence = fault.sentence(testLanguage);
  const mark = severityMarks[severity];
  const markedLabel = `${severity === "resolved" ? "●" : mark} ${label}`;
  const next = severity === "resolved" ? "" : "│ → ";
  await dashboard.waitFor(pattern`${problemsTitle}[^└]*│ ${mark} .*${sentence}.*\n${next}`);
  await dashboard.waitFor(new RegExp(markedLabel));
  if ("component" in subject && severity !== "resolved")
    await dashboard.waitFor(new RegExp(`${mark} ${subject.component} +│`));
  await page.locator(`.problem.${severity}`, { hasText: sentence }).first().waitFor();
  const place =
    "topology" in subject
      ? page.locator("tr", { hasText: subject.topology })
      : page.locator(".node", { hasText: subject.node ?? "node1" });
  await place.locator(".badge", { hasText: markedLabel }).waitFor();
  for (const command of ["status", "doctor", "lab check"] as const) {
    const exitCode = await waitForProblems(
      views,
      command,
      (problems) =>
        problems.every((each) => each.severity !== "unknown") &&
        problems.some(
          (each) =>
            each.severity === severity &&
            isDeepStrictEqual(each.subject, subject) &&
            (["en", testLanguage] as const).some((language) => fault.sentence(language).test(each.what)),
        ),
    );
    assert.equal(
      exitCode !== 0,
      severity === "error" || command === "lab check",
      `${command} has the exit code ${exitCode}`,
    );
  }
}

export async function waitUntilHealthy(views: Views): Promise<void> {
  await views.dashboard.waitFor(pattern`(?<![^])(?![^]*${problemsTitle})[^]*● DRPC`);
  await views.page.locator(".problems").waitFor({ state: "detached" });
  assert.equal(await waitForProblems(views, "status", ({ length }) => length === 0), 0);
  await waitForProblems(views, "lab check", ({ length }) => length === 0);
}

interface PrintedProblem {
  readonly severity: Severity;
  readonly subject?: Subject;
  readonly what: string;
}

/** Repeats the command until `fit` accepts the problems that it reports, and returns that run's exit code. */
async function waitForProblems(
  { start }: Views,
  command: "status" | "doctor" | "lab check",
  fit: (problems: readonly PrintedProblem[]) => boolean,
) {
  let output = "";
  const look = async () => {
    await using child = start([...command.split(" "), "-o", "json", ...(command === "status" ? ["--exit-code"] : [])]);
    const { code } = await child.exit(timeouts.cluster);
    output = child.stdout + child.stderr;
    const { problems, findings } = JSON.parse(child.stdout) as Record<string, PrintedProblem[]>;
    return fit(problems ?? findings ?? assert.fail(output)) ? code : undefined;
  };
  return eventually(look, timeouts.cluster, command).catch((error: unknown) =>
    assert.fail(`${String(error)}\n${output}`),
  );
}
