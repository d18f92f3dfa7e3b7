/** `storm-lab class serve` shows the join code and the students who join, until Ctrl-C. */
import { networkInterfaces } from "node:os";
import { serveClass } from "../../../../labs/class/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { wholeNumber } from "../option-values.ts";
import { answer } from "../texts.ts";
import { openClassRuntime, servedFolder } from "./place.ts";
import { qrLines } from "./qr.ts";
import { type ClassSay, classSay } from "./texts.ts";

export async function runServe(context: CommandContext, { options }: CommandInput): Promise<void> {
  const say = classSay(context.globals.language);
  const runtime = openClassRuntime(context);
  await serveClass(runtime, {
    folder: servedFolder(),
    startNew: options.new === true,
    port: options.port === undefined ? null : wholeNumber("--port", options.port, 1, 65_535),
    address: options.address === undefined ? null : String(options.address),
    perAddress: wholeNumber("--per-address", options.perAddress, 1, 999),
    networkInterfaces,
    signal: context.interrupted,
    onOpen: ({ joinCodes, port, isAlone, hasMoved }) => {
      const warning = isAlone ? say("alone") : hasMoved ? say("moved") : null;
      const event = { v: 1, type: "class-open", word: joinCodes[0], words: joinCodes, port, isAlone };
      answer(context, event, openText(context, say, joinCodes, warning));
    },
    onJoin: (name, count) => {
      const time = new Date(runtime.clock.nowMs()).toTimeString().slice(0, 5);
      answer(context, { v: 1, type: "class-joined", name, count }, `${say("joined", { time, name, count })}\n`);
    },
  });
  answer(context, { v: 1, type: "class-closed" }, `${say("closed")}\n`);
}

function openText(
  { stdout, globals }: CommandContext,
  say: ClassSay,
  words: readonly string[],
  warning: string | null,
): string {
  const [word = "", ...others] = words;
  const command = `storm-lab class join ${word}`;
  const code = stdout.interactive && !globals.ascii ? ["", ...qrLines(command).map((line) => `    ${line}`)] : [];
  return [
    ...(warning === null ? [] : [stdout.style("yellow", warning), ""]),
    say("open"),
    "",
    `    ${stdout.style("bold", command)}`,
    ...code,
    "",
    ...(others.length === 0 ? [] : [`${say("others")}: ${others.join("  ")}`]),
    say("plain"),
    "",
  ].join("\n");
}
