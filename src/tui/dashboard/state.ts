/** The state of the dashboard: everything that the person has chosen. Nothing of it comes from the cluster. */
import type { Theme } from "../cells.ts";
import type { ClusterModel } from "./model.ts";

export type ViewName =
  | "overview"
  | "topologies"
  | "graph"
  | "component"
  | "results"
  | "zookeeper"
  | "logs"
  | "lab"
  | "class"
  | "events";

/** The views by the keys that open them. */
export const viewKeys: Readonly<Record<string, ViewName>> = {
  "1": "overview",
  "2": "topologies",
  "3": "graph",
  "4": "component",
  "5": "zookeeper",
  "6": "logs",
  "7": "lab",
  "8": "class",
  "9": "events",
};

/**
 * The row of views has no room for the results at 80 columns. They belong to a topology, so its graph names this key.
 */
export const resultsKey = "o";

export interface OpenLog {
  readonly host: string;
  readonly name: string;
  readonly isDaemon: boolean;
}

/** What the views show. Null means the first one. For a log: none. */
export interface Focus {
  readonly view: ViewName;
  readonly topology: string | null;
  readonly component: string | null;
  readonly znode: string;
  readonly log: OpenLog | null;
  /** The id of a student of the class. Null means all students. */
  readonly student: string | null;
}

/** A list to choose from: faults, exports, files, commands to end, or the languages of the lab with this number. */
export type Menu = { readonly items: readonly string[]; readonly chosen: number } & (
  | { readonly kind: "fault" | "export" | "file" }
  | { readonly kind: "interrupt"; readonly ids: readonly number[] }
  | { readonly kind: "language"; readonly lab: number }
);

/** Shows the whole view, only its rows, or only what is below them. */
export const zooms = ["all", "rows", "below"] as const;

export type Prompt =
  | { readonly kind: "command"; readonly text: string }
  | { readonly kind: "filter"; readonly text: string }
  /** The person must type the name before the command runs. */
  | { readonly kind: "confirm"; readonly text: string; readonly name: string; readonly args: readonly string[] };

export interface UiState extends Focus {
  /** The chosen row of each view. */
  readonly rows: Readonly<Partial<Record<ViewName, number>>>;
  /** The column by which rows are sorted. Without it, they have their original order. */
  readonly sorts: Readonly<Partial<Record<ViewName, number>>>;
  readonly filter: string;
  readonly prompt: Prompt | null;
  readonly menu: Menu | null;
  readonly zoom: (typeof zooms)[number];
  /** True means that the dashboard gets the clicks. False means that the terminal uses them to select text. */
  readonly isMouse: boolean;
  /** True means that the screen is being recorded as an asciicast. */
  readonly isRecording: boolean;
  readonly isHelp: boolean;
  /** True means that the lab's text is scrolled to the hint that the student has just asked for. */
  readonly isHintNew: boolean;
  /** An older model that is shown instead of the newest. */
  readonly frozen: ClusterModel | null;
  readonly theme: Theme;
  readonly isReadOnly: boolean;
  /** One line for the person. */
  readonly message: string;
}

export function createInitialState(given: Pick<UiState, "theme" | "isReadOnly">): UiState {
  return {
    ...given,
    view: "overview",
    topology: null,
    component: null,
    znode: "/",
    log: null,
    student: null,
    rows: {},
    sorts: {},
    filter: "",
    prompt: null,
    menu: null,
    zoom: "all",
    isMouse: true,
    isRecording: false,
    isHelp: false,
    isHintNew: false,
    frozen: null,
    message: "",
  };
}
