/** Defines a view: a table, with optional lines above and below it. */
import { findMax } from "../../platform/base/index.ts";
import { displayWidth } from "../../platform/i18n/index.ts";
import type { LabLanguage } from "../../teaching/lab-engine/index.ts";
import { fit, type Line, type Span, type Style, span } from "../cells.ts";

import type { DashboardTranslator } from "./messages.ts";

export interface ClassViews {
  readonly board: View;
  /** The students' views, by student id. */
  readonly students: ReadonlyMap<string, View>;
}

export interface OpenLog {
  readonly host: string;
  readonly name: string;
  readonly isDaemon: boolean;
}

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

export interface Column {
  readonly title: string;
  readonly align?: "left" | "right";
  /** True if the column takes the remaining width. */
  readonly isWide?: boolean;
}

/** What `enter` opens. */
export type Target =
  | { readonly to: "topology"; readonly id: string }
  | { readonly to: "component"; readonly topology: string; readonly component: string }
  | { readonly to: "znode"; readonly path: string }
  | { readonly to: "log"; readonly log: OpenLog }
  | { readonly to: "lab"; readonly number: number; readonly language: LabLanguage | null }
  | { readonly to: "answer"; readonly answer: string }
  | { readonly to: "student"; readonly id: string }
  /** The arguments for `storm-lab`, which the user can edit before running the command. */
  | { readonly to: "command"; readonly text: string };

export interface Row {
  readonly cells: readonly Span[];
  /** The text of a lab's row, with several styles. */
  readonly line?: Line;
  readonly target?: Target;
  /** The topology for actions on this row. */
  readonly topology?: string;
  /** The node for faults on this row. */
  readonly node?: string;
  /** The host whose slots belong to this row. */
  readonly host?: string;
  /** Wraps long text even while the row is not selected. */
  readonly isWrapped?: boolean;
}

export interface View {
  readonly crumbs: readonly string[];
  /** The lines above the rows. */
  readonly top?: readonly Line[];
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
  /** Summary rows, pinned below the column titles. */
  readonly pinned?: readonly Row[];
  /** A text that is shown if there are no rows. */
  readonly empty?: string;
  /** The lines below the rows. */
  readonly bottom?: readonly Line[];
  /** True means that the newest row is last, and the view scrolls to it. */
  readonly isTail?: boolean;
  /** The row that is selected by default. */
  readonly proposed?: number;
}

export function cell(text: string | number, style: Style = "plain"): Span {
  return span(String(text), style);
}

/** Formats a count, such as `2 executors` or `1 executor`. */
export function formatCountWithNoun(count: number, noun: "executors" | "tasks", t: DashboardTranslator): string {
  return `${count} ${count === 1 ? t(noun).replace(/s$/, "") : t(noun)}`;
}

/** Makes a small table below the rows. The first column is a name, and the others are numbers. */
export function renderNumbers(titles: readonly string[], rows: readonly (readonly (string | Span)[])[]): Line[] {
  const cells = rows.map((row) => row.map((each) => (typeof each === "string" ? cell(each) : each)));
  const widths = titles.map((title, column) =>
    findMax(
      cells.map((row) => displayWidth(row[column]?.text ?? "")),
      displayWidth(title),
    ),
  );
  const renderRow = (row: readonly Span[]): Line =>
    row.map(({ text, style }, column) => {
      const own = fit(text, widths[column] ?? 0, column === 0 ? "left" : "right");
      return span(`${column === 0 ? "" : "  "}${own}`, style);
    });
  return [renderRow(titles.map((title) => cell(title, "heading"))), ...cells.map(renderRow)];
}
