/** `storm-lab class serve` shows the join code and the students who join, until Ctrl-C. */

import { networkInterfaces } from "node:os";
import { serveClass } from "../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import type { classCommand } from "../class.ts";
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
  await serveClass(runtime, {
    folder: getServedClassFolder(),
    startNew: options.new,
    port: options.port ?? null,
    address: options.address ?? null,
    perAddress: options.perAddress,
    networkInterfaces,
    signal: context.interrupted,
    onOpen: ({ joinCodes, port, isAlone, hasMoved }) => {
      const warning = isAlone ? t("alone") : hasMoved ? t("moved") : null;
      const event = { v: 1, type: "class-open", word: joinCodes[0], words: joinCodes, port, isAlone };
      printResult(context, event, openText(context, t, joinCodes, warning));
    },
    onJoin: (name, count) => {
      const time = new Date(runtime.clock.nowMs()).toTimeString().slice(0, 5);
      printResult(context, { v: 1, type: "class-joined", name, count }, `${t("joined", { time, name, count })}\n`);
    },
  });
  printResult(context, { v: 1, type: "class-closed" }, `${t("closed")}\n`);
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
