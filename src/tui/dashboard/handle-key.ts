/** Decides what a key or a click does. It returns the new state and the effects to carry out. This code is pure. */
import { type Theme, toPlainText } from "../cells.ts";
import { getScrollStep, parseClickedRow } from "../keys.ts";
import { handleActionKey, handleInterruptKey, listFaultCommands, requestCommand } from "./actions.ts";
import { buildCurrentView, getSelectedRowIndex } from "./current-view.ts";
import { type KeyResult, withoutEffects } from "./key-result.ts";
import { handleLabKey, labLanguages, requestLabStart } from "./lab/lab-keys.ts";
import {
  changeZoom,
  cycleSort,
  enterTarget,
  getAdjacentView,
  getSelectedRow,
  goBack,
  type KeyContext,
  moveSelection,
  next,
  openResults,
  openView,
  selectRow,
} from "./navigation.ts";
import { answerOffer } from "./offer-menu.ts";
import { findStartCommand } from "./problem-marks.ts";
import { handlePromptKey } from "./prompt.ts";
import { type Menu, resultsKey, startKey, type UiState, viewKeys } from "./state.ts";

const themes: readonly Theme[] = ["dark", "light", "plain"];

export function handleKey(state: UiState, key: string, around: KeyContext): KeyResult {
  const calm = state.message === "" ? state : { ...state, message: "" };
  if (key === "C-c")
    return calm.menu?.kind === "interrupt" ? applyMenuChoice(calm, calm.menu) : handleInterruptKey(calm, around);
  if (key === "C-l") return { state: calm, effects: [{ kind: "redraw" }] };
  if (calm.prompt !== null) return handlePromptKey(calm, calm.prompt, key, around);
  if (calm.menu !== null) return handleMenuKey(calm, calm.menu, key);
  if (calm.overlay !== null) return withoutEffects({ ...calm, overlay: null });
  return handleViewKey(calm, key, around);
}

/** Handles a click as a press of `key`, the `Span.press` of the clicked text. Clicks are ignored during text input. */
export function handleClick(state: UiState, key: string, around: KeyContext): KeyResult {
  return state.prompt !== null ? withoutEffects(state) : handleKey({ ...state, overlay: null }, key, around);
}

function handleViewKey(state: UiState, key: string, around: KeyContext): KeyResult {
  const ofLab = state.view === "lab" ? handleLabKey(state, key, around) : null;
  if (ofLab !== null) return ofLab;
  const name = viewKeys[key];
  if (name !== undefined) return withoutEffects(openView(state, name));
  const row = parseClickedRow(key);
  if (row !== null) return handleRowClick(state, row, around);
  const there = moveSelection(state, key, around);
  if (there !== null) return withoutEffects(there);
  switch (key) {
    case "q":
      return { state, effects: [{ kind: "quit" }] };
    case ":":
      return withoutEffects({ ...state, prompt: { kind: "command", text: "" } });
    case "/":
      return withoutEffects({ ...state, prompt: { kind: "filter", text: state.filter } });
    case "f":
      return withoutEffects({ ...state, menu: { kind: "fault", items: listFaultCommands(state, around), chosen: 0 } });
    case "x":
      return withoutEffects({ ...state, menu: { kind: "export", items: listExportChoices(state, around), chosen: 0 } });
    case "!":
      if (state.isReadOnly) return withoutEffects({ ...state, message: around.t("refusedReadOnly", { command: "!" }) });
      return { state, effects: [{ kind: "shell" }] };
    case "y": {
      const cells = getSelectedRow(state, around)?.cells.map((each) => ({ ...each, text: `${each.text}  ` })) ?? [];
      const text = toPlainText(cells).trim();
      return { state: { ...state, message: around.t("copied") }, effects: [{ kind: "copy", text }] };
    }
    case startKey: {
      const args = findStartCommand(around.model);
      if (args === null) return withoutEffects({ ...state, message: around.t("nothingToStart") });
      return requestCommand(state, args, around);
    }
    case "J":
    case "L":
      return requestCommand(state, ["class", key === "J" ? "join" : "leave"], around);
    case "K":
    case "r":
    case "p":
    case "a":
      return handleActionKey(state, key, around);
    default:
      return withoutEffects(handleDisplayKey(state, key, around));
  }
}

/** Handles the keys that only change what is shown. */
function handleDisplayKey(state: UiState, key: string, around: KeyContext): UiState {
  switch (key) {
    case "?":
      return { ...state, overlay: "help" };
    case "tab":
    case "S-tab":
      return openView(state, getAdjacentView(state.view, key === "tab" ? 1 : -1));
    case "enter":
    case "right":
      return enterTarget(state, getSelectedRow(state, around)?.target);
    case "escape":
    case "left":
    case "h":
      return goBack(state, around);
    case "s":
      return cycleSort(state, around);
    case "+":
    case "_":
      return changeZoom(state, key === "+" ? 1 : -1);
    case " ":
      return { ...state, frozen: state.frozen === null ? around.model : null };
    case "t":
      return { ...state, theme: next(themes, state.theme) };
    case "M":
      return { ...state, isMouse: !state.isMouse, message: around.t(state.isMouse ? "mouseOff" : "mouseOn") };
    case "R":
      return { ...state, isReadOnly: !state.isReadOnly };
    case resultsKey:
      return openResults(state, around);
    case "l":
      return openView(state, "logs");
    case "e":
      return openView(state, "events");
    default:
      return state;
  }
}

/** The first click selects a row, and the second opens it. */
function handleRowClick(state: UiState, row: number, around: KeyContext): KeyResult {
  const view = buildCurrentView(around.model, state, around.t);
  return getSelectedRowIndex(view, state) === row && view.rows[row]?.target !== undefined
    ? handleViewKey(state, "enter", around)
    : withoutEffects(selectRow(state, around, row));
}

function listExportChoices({ isRecording }: UiState, { t }: KeyContext): string[] {
  return [t("exportText"), t("exportJson"), t(isRecording ? "recordEnd" : "recordStart")];
}

function handleMenuKey(state: UiState, menu: Menu, key: string): KeyResult {
  const row = parseClickedRow(key);
  if (row !== null) return applyMenuChoice(state, { ...menu, chosen: row });
  const step = Math.sign(getScrollStep(key, 1) ?? 0);
  if (key === "enter") return applyMenuChoice(state, menu);
  if (step === 0) return withoutEffects(key === "escape" || key === "q" ? { ...state, menu: null } : state);
  const there = Math.max(0, Math.min(menu.chosen + step, menu.items.length - 1));
  return withoutEffects({ ...state, menu: { ...menu, chosen: there } });
}

function applyMenuChoice(state: UiState, menu: Menu): KeyResult {
  const { kind, items, chosen: index } = menu;
  const closed = { ...state, menu: null };
  if (menu.kind === "language") return requestLabStart(closed, menu.lab, labLanguages[index] ?? "java", true);
  if (menu.kind === "interrupt") return { state: closed, effects: [{ kind: "interrupt", id: menu.ids[index] ?? 0 }] };
  if (menu.kind === "offer") return answerOffer(closed, menu);
  if (kind === "file") return { state: closed, effects: [{ kind: "edit", file: items[index] ?? "" }] };
  if (kind === "fault") return withoutEffects({ ...closed, prompt: { kind: "command", text: items[index] ?? "" } });
  if (index === 2) return { state: closed, effects: [{ kind: "record" }] };
  return { state: closed, effects: [{ kind: "export", format: index === 0 ? "text" : "json" }] };
}
