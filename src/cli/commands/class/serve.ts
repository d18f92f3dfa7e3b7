/** `storm-lab class serve` shows the join code and the students who join, until Ctrl-C. */

import { networkInterfaces } from "node:os";
import type { Runtime } from "../../../runtime/index.ts";
import { findDefaultAddress } from "../../../runtime/real/machine.ts";
import { createOffer, formatFingerprint, serveClass } from "../../../teaching/classroom/index.ts";
import { packHandout } from "../../../teaching/homework/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import type { classCommand } from "../class.ts";
import { openLabCatalog } from "../lab/open-catalog.ts";
import { printResult } from "../texts.ts";
import { getServedClassFolder, openClassRuntime } from "./class-context.ts";
import { renderQrCode } from "./qr.ts";
import { type ClassTranslator, getClassTranslator } from "./texts.ts";

export async function runServe(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "serve">,
): Promise<void> {
  const t = getClassTranslator(context.globals.language);
  const runtime = openClassRuntime(context);
  const lab = options.lab === undefined ? null : await prepareLab(runtime, options.lab);
  const handsOut = lab === null ? "" : `\n${t("handsOut", { ...lab.offer, paths: lab.paths.join(", ") })}\n`;
  await serveClass(runtime, {
    lab,
    folder: getServedClassFolder(),
    startNew: options.new,
    port: options.port ?? null,
    address: options.address ?? null,
    perAddress: options.perAddress,
    networkInterfaces,
    findDefaultAddress,
    signal: context.interrupted,
    onOpen: ({ joinCodes, port, isAlone, hasMoved }) => {
      let warning: string | null = null;
      if (isAlone) warning = t("alone");
      else if (hasMoved) warning = t("moved");
      const event = {
        v: 1,
        type: "class-open",
        word: joinCodes[0],
        words: joinCodes,
        port,
        isAlone,
        ...(lab && { lab: lab.offer }),
      };
      printResult(context, event, `${openText(context, t, joinCodes, warning)}${handsOut}`);
    },
    onJoin: (name, count) => {
      const time = new Date(runtime.clock.nowMs()).toTimeString().slice(0, 5);
      printResult(context, { v: 1, type: "class-joined", name, count }, `${t("joined", { time, name, count })}\n`);
    },
  });
  printResult(context, { v: 1, type: "class-closed" }, `${t("closed")}\n`);
}

/** The lab joins this machine's labs, so that the board knows its steps. */
async function prepareLab(runtime: Runtime, folder: string) {
  const catalog = await openLabCatalog(runtime);
  const lab = await catalog.resolve(folder);
  const handout = await packHandout(runtime, lab);
  const offer = createOffer(handout);
  await catalog.add(lab);
  return { ...handout, offer: { id: lab.id, title: offer.title, fingerprint: formatFingerprint(offer) } };
}

function openText(
  { stdout, globals }: CommandContext,
  t: ClassTranslator,
  joinCodes: readonly string[],
  warning: string | null,
): string {
  const [joinCode = "", ...others] = joinCodes;
  const command = `storm-lab class join ${joinCode}`;
  const code = stdout.interactive && !globals.ascii ? ["", ...renderQrCode(command).map((line) => `    ${line}`)] : [];
  return [
    ...(warning === null ? [] : [stdout.style("yellow", warning), ""]),
    t("open"),
    "",
    `    ${stdout.style("bold", command)}`,
    ...code,
    "",
    ...(others.length === 0 ? [] : [`${t("others")}: ${others.join("  ")}`]),
    t("plain"),
    "",
  ].join("\n");
}
