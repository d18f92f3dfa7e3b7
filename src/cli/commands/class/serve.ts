/** `storm-lab class serve` lets students reach the class until Ctrl-C. What they have sent is kept, even after a crash. */
import {
  type AnswerOptions,
  answersOf,
  ClassBook,
  joinWord,
  messageBytes,
  type Student,
  usualPort,
} from "../../../../labs/class/index.ts";
import {
  exitCodes,
  isLoopback,
  NetError,
  pause,
  type ReplyLink,
  type Runtime,
  StormLabError,
} from "../../../base/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { wholeNumber } from "../option-values.ts";
import { answer } from "../texts.ts";
import { reachableAddresses } from "./addresses.ts";
import { openClassRuntime, servedFolder } from "./place.ts";
import { qrLines } from "./qr.ts";
import { type ClassSay, classSay } from "./texts.ts";

/** A teacher may join a network, or change it, while the class is open. */
const addressesEveryMs = 2000;

export async function runServe(context: CommandContext, input: CommandInput): Promise<void> {
  const { globals, interrupted } = context;
  const say = classSay(globals.language);
  const runtime = openClassRuntime(context);
  const wanted = input.options.port === undefined ? null : wholeNumber("--port", input.options.port, 1, 65_535);
  const former = await ClassBook.open(runtime, servedFolder());
  // A second server would write into the same files and take the class away from the first.
  if (former?.isServed === true) throw isServed(former);
  const isNew = former === null || input.options.new === true;
  if (isNew) await putAway(runtime);
  const book = isNew ? await ClassBook.create(runtime, servedFolder(), wanted ?? usualPort) : former;
  const address = input.options.address === undefined ? null : String(input.options.address);
  const onJoin = ({ name }: Student): void => {
    const count = book.students.length;
    const time = new Date(runtime.clock.nowMs()).toTimeString().slice(0, 5);
    answer(context, { v: 1, type: "class-joined", name, count }, `${say("joined", { time, name, count })}\n`);
  };
  const perAddress = wholeNumber("--per-address", input.options.perAddress, 1, 999);
  const served = new AbortController();
  using _watching = { [Symbol.dispose]: () => served.abort() };
  const link = await listen(runtime, book, address ?? "0.0.0.0", wanted, {
    onJoin,
    perAddress,
    whileServed: served.signal,
  });
  try {
    const { port } = book.facts;
    const { pid } = runtime.processes;
    for (let shown = ""; !interrupted.aborted; await pause(runtime.timers, addressesEveryMs, interrupted)) {
      const hosts = address === null ? reachableAddresses() : [address];
      const words = hosts.map((host) => joinWord({ host, port }) ?? `${host}:${port}`);
      const [word = ""] = words;
      if (word === shown) continue;
      shown = word;
      const isAlone = address === null && isLoopback(hosts[0] ?? "");
      const hasMoved = book.students.length > 0 && !book.facts.words.includes(word);
      await book.keep({ words, server: `${pid} ${runtime.processes.identity(pid)}` });
      const warning = isAlone ? say("alone") : hasMoved ? say("moved") : null;
      answer(context, { v: 1, type: "class-open", word, words, port, isAlone }, openText(context, say, words, warning));
    }
  } finally {
    await link.close();
  }
  answer(context, { v: 1, type: "class-closed" }, `${say("closed")}\n`);
}

/** Listens on the port that the class had before. A class without students may take another port. */
async function listen(
  runtime: Runtime,
  book: ClassBook,
  host: string,
  wanted: number | null,
  answering: AnswerOptions,
): Promise<ReplyLink> {
  const bind = (port: number): Promise<ReplyLink> =>
    runtime.links.reply(`tcp://${host}:${port}`, answersOf(runtime, book, answering), messageBytes);
  const port = wanted ?? book.facts.port;
  const link = await bind(port).catch((error: unknown) => {
    if (!(error instanceof NetError)) throw error;
    const isFree = error.code === "EADDRINUSE" && wanted === null && book.students.length === 0;
    if (isFree) return bind(0);
    throw cannotListen(host, port, error);
  });
  await book.keep({ port: Number(link.address.slice(link.address.lastIndexOf(":") + 1)) });
  return link;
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

/** Renames the folder of the former class. The new name holds the current date and time. */
async function putAway({ fs, clock }: Runtime): Promise<void> {
  if ((await fs.stat(servedFolder())) === null) return;
  const time = new Date(clock.nowMs()).toISOString().slice(0, 19).replaceAll(":", "-");
  await fs.rename(servedFolder(), `${servedFolder()}-until-${time}`);
}

export function isServed({ facts: { port, server } }: ClassBook): StormLabError {
  const [pid = ""] = server.split(" ");
  return new StormLabError({
    code: "SL-CLASS-PORT",
    what: {
      en: `class serve runs already: process ${pid}, port ${port}`,
      zh: `class serve 已经在运行：进程 ${pid}，端口 ${port}`,
    },
    why: { en: "a machine serves one class at a time", zh: "一台机器同时只能开放一个课堂" },
    hint: {
      en: "storm-lab class board   shows that class; Ctrl-C in its terminal ends it, and keeps it",
      zh: "storm-lab class board   查看那个课堂；在它的终端按 Ctrl-C 结束，内容会保留",
    },
    exitCode: exitCodes.conflict,
  });
}

function cannotListen(host: string, port: number, cause: NetError): StormLabError {
  const isBusy = cause.code === "EADDRINUSE";
  return new StormLabError({
    code: "SL-CLASS-PORT",
    what: isBusy ? `port ${port} is taken` : `this machine cannot listen at ${host}:${port} (${cause.code})`,
    why: isBusy ? "another program listens there" : "the address is not one of this machine, or the port needs root",
    hint: isBusy
      ? `storm-lab class serve --port ${port === 65_535 ? port - 1 : port + 1}`
      : "storm-lab class serve   finds an address and a port itself",
    exitCode: exitCodes.conflict,
    cause,
  });
}
