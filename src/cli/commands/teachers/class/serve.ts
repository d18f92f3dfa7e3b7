/** `storm-lab class serve` shows the join code and the students who join, until Ctrl-C. */

import { networkInterfaces } from "node:os";
import { basename, extname, resolve } from "../../../../platform/base/paths.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import { findDefaultAddress } from "../../../../runtime/real/machine.ts";
import {
  type ClassAccess,
  formatFingerprint,
  formatStudent,
  isStudentNumber,
  serveClass,
} from "../../../../teaching/classroom/index.ts";
import { packHandout } from "../../../../teaching/homework/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult, printText } from "../../shared/texts.ts";
import { openLabCatalog } from "../../students/lab/open-catalog.ts";
import type { classCommand } from "../class.ts";
import { getClassesHome, openClassRuntime } from "./class-context.ts";
import { loadRoster } from "./load-roster.ts";
import { renderQrCode } from "./qr.ts";
import { type ClassTranslator, getClassTranslator } from "./texts.ts";

export async function runServe(
  context: CommandContext,
  { args, options }: SubcommandInput<typeof classCommand, "serve">,
): Promise<void> {
  const t = getClassTranslator(context.globals.language);
  const runtime = openClassRuntime(context);
  const name = chooseName(args.name, options.roster);
  const roster =
    options.roster === undefined ? null : await loadRoster(context, runtime, options.roster, isStudentNumber);
  const claimCodes = options.claimCodes === undefined ? undefined : await requireNewFile(runtime, options.claimCodes);
  const labs = [];
  for (const folder of options.lab) labs.push(await prepareLab(runtime, folder));
  for (const { title, paths } of labs) printText(context, `${t("labFiles", { title, paths: paths.join(", ") })}\n`);
  await serveClass(runtime, {
    home: getClassesHome(),
    name,
    roster,
    claimCodes: claimCodes ?? (options.openClaims ? false : undefined),
    labs,
    port: options.port ?? null,
    address: options.address ?? null,
    perAddress: options.perAddress,
    networkInterfaces,
    findDefaultAddress,
    signal: context.interrupted,
    onOpen: (access) => {
      const { joinCodes, port, isLoopbackOnly } = access;
      const offers = access.labs.map((lab) => ({ id: lab.id, title: lab.title, fingerprint: formatFingerprint(lab) }));
      const event = {
        v: 1,
        type: "class-open",
        joinCode: joinCodes[0],
        joinCodes,
        port,
        isLoopbackOnly,
        name: access.name,
        labs: offers,
      };
      printResult(context, event, formatAccess(context, t, access));
    },
    onJoin: (student) => {
      const time = new Date(runtime.clock.nowMs()).toTimeString().slice(0, 5);
      printResult(
        context,
        { v: 1, type: "class-joined", ...student },
        `${t("joined", { time, who: formatStudent(student) })}\n`,
      );
    },
  });
  printResult(context, { v: 1, type: "class-closed" }, `${t("closed")}\n`);
}

/**
 * Chooses the class's name. The default is the name of the roster file, so that one class's roster never replaces
 * another's by accident.
 */
function chooseName(named: string | undefined, roster: string | undefined): string | undefined {
  const file = roster === undefined ? undefined : basename(resolve(roster));
  const name = named ?? file?.slice(0, file.length - extname(file).length).replaceAll(/[^\p{L}\d_-]+/gu, "-");
  if (name === undefined || /^[\p{L}\d][\p{L}\d_-]{0,39}$/u.test(name)) return name;
  throw badOptionError("NAME", name, {
    en: "up to 40 letters, digits, - and _",
    zh: "最多 40 个汉字、字母、数字、- 或 _",
  });
}

/** Refuses an existing file, which may well be the roster. */
async function requireNewFile({ fs }: Runtime, file: string): Promise<string> {
  if ((await fs.stat(resolve(file))) === null) return resolve(file);
  throw badOptionError("--claim-codes", file, { en: "a file that doesn't exist yet", zh: "尚不存在的文件" });
}

/** Packs a lab for the students, and adds it to this computer's catalog so that the board can show its steps. */
async function prepareLab(runtime: Runtime, folder: string) {
  const catalog = await openLabCatalog(runtime);
  const lab = await catalog.resolve(folder);
  const handout = await packHandout(runtime, lab);
  await catalog.add(lab);
  return { ...handout, id: lab.id };
}

function formatAccess(
  { stdout, globals }: CommandContext,
  t: ClassTranslator,
  { name, studentCount, labs, otherClasses, joinCodes, isLoopbackOnly, needsClaimCodes, hasMoved }: ClassAccess,
): string {
  const [joinCode = "", ...others] = joinCodes;
  const command = `storm-lab class join ${joinCode}`;
  const code = stdout.interactive && !globals.ascii ? ["", ...renderQrCode(command).map((line) => `    ${line}`)] : [];
  return [
    ...(isLoopbackOnly || hasMoved ? [stdout.style("yellow", t(isLoopbackOnly ? "alone" : "moved")), ""] : []),
    t("open", { name, count: studentCount }),
    "",
    `    ${stdout.style("bold", command)}`,
    ...code,
    "",
    ...(others.length === 0 ? [] : [`${t("others")}: ${others.join("  ")}`]),
    ...labs.map((lab) => t("handsOut", { title: lab.title, fingerprint: formatFingerprint(lab) })),
    ...(otherClasses.length === 0 ? [] : [t("otherClasses", { names: otherClasses.join(", ") })]),
    ...(needsClaimCodes ? [t("needsClaimCodes")] : []),
    t("followProgress"),
    "",
  ].join("\n");
}
