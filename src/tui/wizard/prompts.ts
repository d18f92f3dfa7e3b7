/** Asks questions on the terminal, one at a time. Only this file uses inquirer. */
import { EventEmitter } from "node:events";
import inquirer from "inquirer";
import { displayWidth, wrapText } from "../../platform/i18n/index.ts";
import type { KeyRouter, PromptEnd } from "./key-router.ts";
import type { Choice } from "./questions.ts";

export type PromptResult = { readonly kind: "answer"; readonly text: string } | { readonly kind: PromptEnd | "again" };

export interface PromptStyle {
  /** The styles are named after their purpose. */
  readonly style: (kind: "ask" | "pointed" | "quiet", text: string) => string;
  readonly ascii: boolean;
  /** The width for questions. */
  readonly columns: number;
  readonly write: (text: string) => void;
}

export interface ChoicePrompt {
  readonly message: string;
  readonly choices: readonly Choice[];
  readonly current: string;
  readonly tip: string;
  /** Called before the line of the highlighted choice is drawn. */
  readonly onPoint: (text: string) => void;
}

export interface TextPrompt {
  readonly message: string;
  /** The default answer. */
  readonly current: string;
  /** Prefills the rejected text after an error, so that the user can correct it. */
  readonly isCorrection: boolean;
  /** Returns the prefix to show before the user's input. */
  readonly lead: (typed: string) => string;
  readonly tip: string;
}

export function choose(keys: KeyRouter, promptStyle: PromptStyle, prompt: ChoicePrompt): Promise<PromptResult> {
  const { choices, current, tip } = prompt;
  const cursor = promptStyle.ascii ? ">" : "❯";
  const renderPointedLine = (line: string): string => {
    const choice = choices.find(({ label }) => line === `${cursor} ${label}`);
    if (choice !== undefined) prompt.onPoint(choice.text);
    return promptStyle.style("pointed", line);
  };
  return ask(keys, promptStyle, {
    type: "select",
    name: "answer",
    message: prompt.message,
    choices: choices.map(({ text, label, note }) => ({
      value: text,
      name: label,
      description: wrapToWidth(promptStyle, note),
    })),
    default: current,
    loop: false,
    pageSize: choices.length,
    theme: {
      ...buildTheme(promptStyle),
      icon: { cursor },
      style: {
        ...buildStyles(promptStyle),
        highlight: renderPointedLine,
        description: (text: string) => text,
        keysHelpTip: () => promptStyle.style("quiet", wrapKeys(promptStyle, tip)),
      },
    },
  });
}

export function promptText(
  keys: KeyRouter,
  promptStyle: PromptStyle,
  { message, current, isCorrection, lead, tip }: TextPrompt,
): Promise<PromptResult> {
  return ask(keys, promptStyle, {
    type: "input",
    name: "answer",
    message: formatPrompt(promptStyle, message, tip),
    default: current,
    prefill: isCorrection ? "editable" : "tab",
    // The typed text must be last on its line, because inquirer puts the cursor there.
    transformer: (typed: string) => `${lead(typed)}${typed}`,
    theme: { ...buildTheme(promptStyle), style: { ...buildStyles(promptStyle), message: (text: string) => text } },
  });
}

function formatPrompt(promptStyle: PromptStyle, message: string, tip: string): string {
  const tipLines = promptStyle.style("quiet", wrapKeys(promptStyle, tip));
  return `${promptStyle.style("ask", message)}\n${tipLines}\n${promptStyle.ascii ? ">" : "❯"}`;
}

/** Prompts without echo. A question mark is ordinary input here, not the help key. */
export function promptSecret(
  keys: KeyRouter,
  promptStyle: PromptStyle,
  prompt: Pick<TextPrompt, "message" | "tip">,
): Promise<PromptResult> {
  const { message, tip } = prompt;
  const question = {
    type: "password",
    name: "answer",
    message: formatPrompt(promptStyle, message, tip),
    mask: "*",
    toggleMask: false,
    theme: { ...buildTheme(promptStyle), style: { ...buildStyles(promptStyle), message: (text: string) => text } },
  };
  return ask(keys, promptStyle, question, "secret");
}

/** Wraps a list of keys only at the three spaces between them, so that a key stays with its description. */
function wrapKeys({ columns }: PromptStyle, tip: string): string {
  const lines: string[] = [];
  for (const key of tip.split("   ")) {
    const joined = `${lines.at(-1)}   ${key}`;
    if (lines.length > 0 && displayWidth(joined) <= columns) lines[lines.length - 1] = joined;
    else lines.push(key);
  }
  return lines.join("\n");
}

/** Wraps at word boundaries, because the terminal would break lines inside words. */
function wrapToWidth({ columns }: PromptStyle, text: string): string {
  return wrapText(text, columns).join("\n");
}

type Question = Parameters<ReturnType<typeof inquirer.createPromptModule>>[0];

async function ask(
  keys: KeyRouter,
  promptStyle: PromptStyle,
  question: unknown,
  kind: "plain" | "secret" = "plain",
): Promise<PromptResult> {
  const ended = new AbortController();
  let how: PromptEnd | null = null;
  const input = Object.assign(new EventEmitter(), { resume: () => {}, pause: () => {} });
  const output = Object.assign(new EventEmitter(), {
    writable: true,
    isTTY: true,
    columns: promptStyle.columns,
    write: (chunk: unknown): boolean => {
      promptStyle.write(String(chunk));
      return true;
    },
    end: () => {},
  });
  const module = inquirer.createPromptModule({
    input: input as unknown as NodeJS.ReadableStream,
    output: output as unknown as NodeJS.WritableStream,
    signal: ended.signal,
    clearPromptOnDone: true,
  });
  const pending = module([question] as unknown as Question);
  keys.feed(
    input,
    (end) => {
      how = end;
      ended.abort();
    },
    kind,
  );
  try {
    const { answer } = (await pending) as { answer?: unknown };
    return { kind: "answer", text: String(answer) };
  } catch (error) {
    if (how === null) throw error;
    return { kind: how };
  }
}

function buildTheme(promptStyle: PromptStyle) {
  const mark = promptStyle.style("ask", promptStyle.ascii ? "?" : "◆");
  return { prefix: { idle: mark, done: mark }, spinner: { interval: spinnerMs, frames: [mark] } };
}

function buildStyles(promptStyle: PromptStyle) {
  return {
    answer: (text: string) => text,
    message: (text: string) => promptStyle.style("ask", text),
    error: (text: string) => text,
    defaultAnswer: (text: string) => promptStyle.style("quiet", `(${text})`),
    highlight: (text: string) => promptStyle.style("pointed", text),
  };
}

/** The spinner interval is irrelevant, because prompts never wait for asynchronous work. */
const spinnerMs = 1000;
