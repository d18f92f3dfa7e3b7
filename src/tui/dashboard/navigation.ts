/** Dashboard navigation: selecting and opening rows, going back, sorting and filtering. */
import { getScrollStep } from "../keys.ts";
import { buildCurrentView, getSelectedRowIndex, matchesFilter } from "./current-view.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import { type UiState, type ViewName, viewKeys, zooms } from "./state.ts";
import type { Row, ScreenSize, Target } from "./view.ts";

/** The context that key handlers need in addition to the UI state. */
export interface KeyContext {
  readonly model: ClusterModel;
  readonly t: DashboardTranslator;
  /** The names of storm-lab's commands, for completion. */
  readonly commands: readonly string[];
  readonly size: ScreenSize;
  readonly pageRows: number;
}

export function getSelectedRow(state: UiState, { model, t }: KeyContext): Row | undefined {
  const view = buildCurrentView(model, state, t);
  return view.rows[getSelectedRowIndex(view, state)];
}

/** Returns null if the key is not a movement key. */
export function moveSelection(state: UiState, key: string, around: KeyContext): UiState | null {
  const step = getScrollStep(key, around.pageRows);
  const view = buildCurrentView(around.model, state, around.t);
  const last = view.rows.length - 1;
  const chosen = getSelectedRowIndex(view, state);
  if (key === "n") return selectRow(state, around, chosen === last ? 0 : chosen + 1);
  if (key === "N") return selectRow(state, around, chosen === 0 ? last : chosen - 1);
  return step === undefined ? null : selectRow(state, around, chosen + step);
}

export function selectRow(state: UiState, { model, t }: KeyContext, requested: number): UiState {
  const view = buildCurrentView(model, state, t);
  const row = Math.max(0, Math.min(requested, view.rows.length - 1));
  const { [state.view]: _, ...others } = state.rows;
  // At the end of a tailing view, the selection follows the newest row.
  return {
    ...state,
    rows: view.isTail === true && row === view.rows.length - 1 ? others : { ...others, [state.view]: row },
  };
}

/** Clears the filter but keeps the selection, so that the user sees a match in context. */
export function clearFilter(state: UiState, around: KeyContext): UiState {
  const { model, t } = around;
  const all = { ...state, filter: "" };
  const found = buildCurrentView(model, all, t).rows.flatMap((row, index) =>
    matchesFilter(row, state.filter) ? [index] : [],
  );
  const chosen = found[getSelectedRowIndex(buildCurrentView(model, state, t), state)];
  return chosen === undefined ? all : selectRow(all, around, chosen);
}

export function enterTarget(state: UiState, target: Target | undefined): UiState {
  switch (target?.to) {
    case "topology":
      return { ...openView(state, "graph"), topology: target.id, component: null };
    case "component":
      return { ...openView(state, "component"), topology: target.topology, component: target.component };
    case "znode":
      return { ...state, znode: target.path, rows: { ...state.rows, zookeeper: 0 }, filter: "" };
    case "log": {
      const { logs: _, ...rows } = state.rows;
      return { ...state, log: target.log, rows, filter: "" };
    }
    case "command":
      return { ...state, prompt: { kind: "command", text: target.text } };
    case "student":
      return { ...state, student: target.id, rows: { ...state.rows, class: 0 }, filter: "" };
    case "lab":
    case "answer":
    case undefined:
      return state;
  }
}

/** Resets the lab view's selection to its default: the next command, or the newest text. */
export function releaseLabRow(state: UiState): UiState {
  const { lab: _, ...rows } = state.rows;
  return { ...state, rows, isHintNew: false, labScroll: null };
}

export function goBack(state: UiState, around: KeyContext): UiState {
  if (state.filter !== "") return clearFilter(state, around);
  if (state.zoom !== "all") return setZoom(state, "all");
  if (state.view === "zookeeper" && state.znode !== "/")
    return { ...state, znode: state.znode.replace(/\/[^/]*$/, "") || "/", rows: { ...state.rows, zookeeper: 0 } };
  if (state.view === "class" && state.student !== null) return { ...state, student: null };
  if (state.view === "logs" && state.log !== null) return { ...state, log: null, rows: { ...state.rows, logs: 0 } };
  if (state.view === "component" || state.view === "results") return openView(state, "graph");
  if (state.view === "graph") return openView(state, "topologies");
  return openView(state, "overview");
}

export function openView(state: UiState, view: ViewName): UiState {
  return view === state.view ? state : { ...state, view, filter: "", zoom: "all" };
}

/** Opens the results of the selected row's topology, or else of the one that was shown last. */
export function openResults(state: UiState, around: KeyContext): UiState {
  const name = getSelectedRow(state, around)?.topology;
  const topology = around.model.topologies?.find((each) => each.name === name)?.id ?? state.topology;
  return { ...openView(state, "results"), topology, component: topology === state.topology ? state.component : null };
}

export function getAdjacentView(view: ViewName, step: number): ViewName {
  return next(Object.values(viewKeys), view, step);
}

export function changeZoom(state: UiState, step: number): UiState {
  // In a lab, zoom to the output first, because it most often needs more room.
  return setZoom(state, next(zooms, state.zoom, state.view === "lab" ? -step : step));
}

/** The lab view keeps its selection, because its rows are the same at every zoom level. */
function setZoom(state: UiState, zoom: UiState["zoom"]): UiState {
  return { ...state, zoom, rows: state.view === "lab" ? state.rows : { ...state.rows, [state.view]: 0 } };
}

/** Sorts by the next column. After the last column, the rows have their original order again. */
export function cycleSort(state: UiState, { model, t }: KeyContext): UiState {
  const { [state.view]: by = -1, ...others } = state.sorts;
  const column = by + 1;
  return {
    ...state,
    sorts: column < buildCurrentView(model, state, t).columns.length ? { ...others, [state.view]: column } : others,
  };
}

/** Returns the next element, wrapping around at the end. */
export function next<Each>(all: readonly Each[], from: Each, step = 1): Each {
  return all[(all.indexOf(from) + step + all.length) % all.length] ?? from;
}
