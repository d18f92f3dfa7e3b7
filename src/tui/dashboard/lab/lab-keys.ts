/** Handles the keys that have their own meaning in the lab view. This code is pure. */

import { buildReplaceArgs, type LabLanguage, type Submission } from "../../../teaching/lab-engine/index.ts";
import { requestCommand } from "../actions.ts";
import { type KeyResult, type LabAction, withoutEffects } from "../key-result.ts";
import { getSelectedRow, type KeyContext, releaseLabRow } from "../navigation.ts";
import { type UiState, viewKeys } from "../state.ts";
import type { Target } from "../view.ts";

/** The languages, in the order in which `lab start` offers them. */
export const labLanguages = ["java", "typescript"] as const;
/** The letters after "d" are bound to other actions, so further answers are selected with the arrow keys. */
const answerKeys = ["a", "b", "c", "d"];

/** Handles a key in the lab view. Returns null if the key has no special meaning there. */
export function handleLabKey(state: UiState, key: string, around: KeyContext): KeyResult | null {
  const lab = around.model.lab?.activeLab ?? null;
  const target = key === "enter" ? getSelectedRow(state, around)?.target : undefined;
  if (target?.to === "lab") return chooseLab(state, target, around);
  if (lab === null) return null;
  const act = (action: LabAction): KeyResult => ({
    state: { ...releaseLabRow(state), zoom: "all", filter: "", frozen: null, isHintNew: action.name === "hint" },
    effects: [{ kind: "lab", action }],
  });
  if (key === "i") return withoutEffects({ ...state, overlay: "intro" });
  if (key === "u") return requestReplace(state, lab.submission, around);
  if (key === "s" && lab.canSkip) return act({ name: "skip" });
  if (key === "h") return act({ name: "hint" });
  if (key === "e" || key === "E")
    return chooseFile(state, key === "e" && lab.stepFiles.length > 0 ? lab.stepFiles : lab.files, around);
  if (target?.to === "answer") return act({ name: "predict", answer: target.answer });
  if (key === "n" || (key === "enter" && lab.canAdvance && target === undefined)) return act({ name: "next" });
  const index = answerKeys.indexOf(key.toLowerCase());
  if (index < 0) return null;
  const answer = lab.choices[index];
  return answer === undefined ? withoutEffects(state) : act({ name: "predict", answer });
}

/**
 * Returns true if a key's meaning depends on the lab's current step. Ctrl-C, the interrupt menu and the keys that leave
 * the lab view do not, so they work even while a lab is starting.
 */
export function dependsOnLab({ view, prompt, menu }: UiState, key: string): boolean {
  if (menu?.kind === "interrupt") return false;
  return view === "lab" && key !== "C-c" && (prompt !== null || !(key in viewKeys || key === "tab" || key === "q"));
}

/**
 * Runs `lab start` as an interruptible command, because it may download for minutes. It cannot prompt, so the list and
 * the menu announce the JDK download beforehand. `isChosen` is true if the student just picked the language.
 */
export function requestLabStart(state: UiState, number: number, language: LabLanguage, isChosen: boolean): KeyResult {
  const options = [...(isChosen ? ["--in", language] : []), ...(language === "java" ? ["--fetch-jdk"] : [])];
  return { state, effects: [{ kind: "run", args: ["lab", "start", String(number), "--manual", ...options] }] };
}

/** Asks for the language if the typed `args` are `lab start NUMBER` and none is chosen yet. Otherwise returns null. */
export function askForLabLanguage(state: UiState, args: readonly string[], around: KeyContext): KeyResult | null {
  const lab = around.model.lab?.labs.find(({ number }) => args.join(" ") === `lab start ${number}`);
  return lab?.language === null ? chooseLab(state, { to: "lab", number: lab.number, language: null }, around) : null;
}

function requestReplace(state: UiState, submission: Submission | null, around: KeyContext): KeyResult {
  const { model, t } = around;
  if (submission === null) return withoutEffects({ ...state, message: t("noSubmission") });
  if (model.commands.some(({ text, exitCode }) => exitCode === null && text.startsWith("storm-lab submit ")))
    return withoutEffects({ ...state, message: t("stillSubmitting") });
  return requestCommand(releaseLabRow(state), buildReplaceArgs(submission, model.nowMs), around);
}

function chooseLab(state: UiState, { number, language }: Target & { to: "lab" }, { t }: KeyContext): KeyResult {
  if (state.isReadOnly) return withoutEffects({ ...state, message: t("refusedReadOnly", { command: "lab start" }) });
  if (language !== null) return requestLabStart(state, number, language, false);
  const items = labLanguages.map((each) => t(each));
  return withoutEffects({ ...state, menu: { kind: "language", lab: number, items, chosen: 0 } });
}

function chooseFile(state: UiState, items: readonly string[], { t }: KeyContext): KeyResult {
  // Read-only mode forbids the editor, because an editor can start a shell.
  if (state.isReadOnly) return withoutEffects({ ...state, message: t("refusedReadOnly", { command: "e" }) });
  const [file] = items;
  if (file === undefined) return withoutEffects({ ...state, message: t("noFiles") });
  if (items.length === 1) return { state, effects: [{ kind: "edit", file }] };
  return withoutEffects({ ...state, menu: { kind: "file", items, chosen: 0 } });
}
