/** `storm-lab class join` signs a student in, and restores their labs on this computer. */

import { resolve } from "../../../../platform/base/paths.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import {
  derivePinProof,
  formatStudent,
  isStudentNumber,
  type JoinResult,
  joinClass,
  type Lookup,
  lookUpStudent,
  parseClassAddress,
  readSession,
  type Starter,
} from "../../../../teaching/classroom/index.ts";
import {
  getWorkFolderName,
  installTypes,
  type LabProgress,
  readLabFiles,
} from "../../../../teaching/lab-engine/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { isInDashboard } from "../../../shell.ts";
import { confirm, needsYesError } from "../../cluster/confirm.ts";
import { canRunWizard } from "../../cluster/wizard.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult, printText } from "../../shared/texts.ts";
import { getComputer } from "../../students/lab/current-student.ts";
import { openLabCatalog } from "../../students/lab/open-catalog.ts";
import type { classCommand } from "../class.ts";
import { openClassRuntime } from "./class-context.ts";
import { fetchNewLabs } from "./fetch-lab.ts";
import { formatDelivery, formatRestored } from "./membership.ts";
import { askFor, askForPin, askYesNo, cancelledError, confirmServer } from "./questions.ts";
import { getClassTranslator } from "./texts.ts";

type JoinInput = SubcommandInput<typeof classCommand, "join">;

export async function runJoin(context: CommandContext, { args, options }: JoinInput): Promise<void> {
  const t = getClassTranslator(context.globals.language);
  const runtime = openClassRuntime(context);
  const computer = getComputer(runtime);
  const previous = await readSession(computer);
  const owner = previous?.isShared === false ? previous.number : "";
  const address = parseClassAddress((args.code ?? (await askFor(context, t("askCode"), "CODE"))).normalize("NFKC"));
  // Normalize the number, because Chinese input methods may produce full-width digits.
  const number = (options.number ?? (await askFor(context, t("askNumber"), "--number", owner))).normalize("NFKC");
  if (!isStudentNumber(number))
    throw badOptionError(t("askNumber"), number, { en: "up to 40 letters and digits", zh: "最多 40 个数字或英文字母" });
  const lookup = await lookUpStudent(computer, address, number);
  const name = lookup.needsName ? (options.name ?? (await askFor(context, t("askName"), "--name"))) : "";
  printText(context, `${t("youAre", { who: formatStudent({ ...lookup, name }).trim(), class: lookup.className })}\n`);
  if (lookup.state === "new") await requireConsent(context, options);
  const resetCode =
    lookup.state === "reset"
      ? (options.resetCode ?? (await askFor(context, t("askResetCode"), "--reset-code")))
      : undefined;
  const claimCode = lookup.needsClaimCode
    ? (options.claimCode ?? (await askFor(context, t("askClaimCode"), "--claim-code")))
    : undefined;
  const pin = await askForPin(context, lookup.state !== "claimed");
  const result = await joinClass(computer, lookup, {
    name,
    resetCode,
    claimCode,
    pinProof: derivePinProof(lookup.classId, lookup.number, pin),
    ...(await askForSettings(context, options, lookup, owner === lookup.number)),
    workingDirectory: resolve(),
    confirmOwnWork: async (folders) => {
      printText(context, `${t("foundWork")}\n${folders.map((folder) => `  ${folder}\n`).join("")}`);
      const isOwn = options.bringWork || (await askYesNo(context, options, t("askOwnWork")));
      if (!isOwn) printText(context, `${t("workLeft")}\n`);
      return isOwn;
    },
    confirmUnsent: (labs) => askYesNo(context, options, t("askUnsent", { labs: labs.join(", ") }), true),
    onSignedIn: async (member) => {
      const { declined } = await fetchNewLabs(context, member, false);
      if (declined > 0) printText(context, `${t("notFetched")}\n`);
    },
    confirmServer: () => confirmServer(context, options, address),
    findStarter: (id, form) => findStarter(runtime, id, form),
  });
  printJoined(context, result, lookup.state === "new" && !lookup.needsName && !lookup.needsClaimCode);
}

async function requireConsent(context: CommandContext, options: JoinInput["options"]): Promise<void> {
  const t = getClassTranslator(context.globals.language);
  printText(context, `${t("joinNotice")}\n`);
  if (options.yes) return;
  if (!canRunWizard(context)) throw needsYesError([{ en: "send your work to the class", zh: "把你的实验发送给课堂" }]);
  if (!(await confirm(context, t("askConsent")))) throw cancelledError();
}

async function askForSettings(
  context: CommandContext,
  options: JoinInput["options"],
  { state }: Lookup,
  wasOwner: boolean,
) {
  const t = getClassTranslator(context.globals.language);
  const allowsFaults =
    options.faults ?? (state === "new" && (await askYesNo(context, options, t("askFaults"))) ? "yes" : null);
  const isOwn = options.ownComputer || (await askYesNo(context, options, t("askOwnComputer"), wasOwner));
  return { allowsFaults: allowsFaults === null ? null : allowsFaults === "yes", isShared: !isOwn };
}

async function findStarter(
  runtime: Runtime,
  id: string,
  { isJava, portOffset }: Pick<LabProgress, "isJava" | "portOffset">,
): Promise<Starter | null> {
  const found = (await openLabCatalog(runtime)).labs.find((each) => each.id === id);
  if (found === undefined) return null;
  const lab = isJava ? (found.java ?? found) : found;
  const files = await readLabFiles(runtime, lab, "starter", portOffset);
  return {
    folderName: getWorkFolderName(lab),
    files,
    installTypes: (folder) => installTypes(runtime, files, folder),
  };
}

/** `mayBeMistyped`: the student has just claimed a number, and now sees its name for the first time. */
function printJoined(
  context: CommandContext,
  { session, restored, delivery }: JoinResult,
  mayBeMistyped: boolean,
): void {
  const t = getClassTranslator(context.globals.language);
  const { number, name, className, allowsFaults, isShared, workFolder } = session;
  const lines = [
    t("welcome", { who: formatStudent(session), folder: workFolder }),
    ...(mayBeMistyped ? [t("notYou")] : []),
    ...restored.map((lab) => formatRestored(context, lab)),
    ...(restored.length > 0 ? [t("earlierVersions")] : []),
    formatDelivery(context, session, delivery),
    ...(isShared ? [t(isInDashboard() ? "leaveByKey" : "leaveByCommand")] : []),
  ];
  const data = { number, name, class: className, allowsFaults, isShared, workFolder, restored, ...delivery };
  printResult(context, { v: 1, type: "class-joined", ...data }, `\n${lines.join("\n")}\n`);
}
