/** Handles keys while the user types a command, a filter, or a name as a confirmation. This code is pure. */
import { applyTypedKey, splitWords } from "../keys.ts";
import { requestCommand } from "./actions.ts";
import { type KeyResult, withoutEffects } from "./key-result.ts";
import { askForLabLanguage } from "./lab/lab-keys.ts";
import { clearFilter, type KeyContext, openView, releaseLabRow } from "./navigation.ts";
import { type Prompt, type UiState, viewKeys } from "./state.ts";

export function handlePromptKey(state: UiState, prompt: Prompt, key: string, around: KeyContext): KeyResult {
  const updateText = (text: string): KeyResult =>
    withoutEffects({
      ...state,
      prompt: { ...prompt, text },
      ...(prompt.kind === "filter" ? { filter: text, rows: {} } : {}),
    });
  if (key === "escape")
    return withoutEffects({ ...(prompt.kind === "filter" ? clearFilter(state, around) : state), prompt: null });
  if (key === "C-u") return updateText("");
  if (key === "tab" && prompt.kind === "command") return updateText(completeCommand(prompt.text, around));
  if (key !== "enter") {
    const text = applyTypedKey(prompt.text, key);
    return text === prompt.text ? withoutEffects(state) : updateText(text);
  }
  if (prompt.kind === "filter") return withoutEffects({ ...state, prompt: null });
  if (prompt.kind === "command") return submitCommand(state, splitArgs(prompt.text), around);
  if (prompt.text !== prompt.name) return withoutEffects({ ...state, prompt: null, message: around.t("notConfirmed") });
  return { state: { ...state, prompt: null }, effects: [{ kind: "run", args: prompt.args }] };
}

function submitCommand(state: UiState, args: readonly string[], around: KeyContext): KeyResult {
  const view = [...Object.values(viewKeys), "results" as const].find((name) => name === args[0]);
  if (args.length === 0) return withoutEffects({ ...state, prompt: null });
  if (view !== undefined && args.length === 1) return withoutEffects(openView({ ...state, prompt: null }, view));
  if (args[0] === "quit" || args[0] === "q") return { state, effects: [{ kind: "quit" }] };
  const released = releaseLabRow({ ...state, prompt: null });
  return askForLabLanguage(released, args, around) ?? requestCommand(released, args, around);
}

/** Splits a typed command. Drops a leading `storm-lab`, because users paste commands from the labs and the help. */
function splitArgs(text: string): string[] {
  const args = splitWords(text);
  return args[0] === "storm-lab" ? args.slice(1) : args;
}

/** Completes the last word to the longest common prefix of the candidates. */
function completeCommand(text: string, { commands, model }: KeyContext): string {
  const start = text.lastIndexOf(" ") + 1;
  const known =
    start === 0
      ? [...Object.values(viewKeys), ...commands]
      : [...model.snapshot.topologies, ...model.nodes].map(({ name }) => name);
  const found = [...new Set(known)].filter((candidate) => candidate.startsWith(text.slice(start)));
  const [first = ""] = found;
  let length = first.length;
  for (const candidate of found) while (!candidate.startsWith(first.slice(0, length))) length--;
  if (found.length === 0) return text;
  return text.slice(0, start) + first.slice(0, length) + (found.length === 1 ? " " : "");
}
