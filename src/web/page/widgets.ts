/** Small elements that several views share. */

import { type Severity, severityMarks } from "../../storm/health/report.ts";
import type { Translate } from "./messages.ts";
import { h, type View } from "./view.ts";

/** Shows a state by its colour, a symbol and a word. */
export function renderBadge(kind: "good" | "warn" | "bad" | "idle", text: string, mark: string = marks[kind]): View {
  return h("span", { class: `badge ${kind}` }, h("span", { "aria-hidden": "true" }, mark), ` ${text}`);
}

const marks = { good: "●", warn: "◐", bad: "▲", idle: "○" } as const;

export function getProblemLevel(severity: Severity): "bad" | "warn" {
  return severity === "error" ? "bad" : "warn";
}

/** Marks the subject of a problem. */
export function renderProblemBadge(severity: Severity, text: string): View {
  return renderBadge(getProblemLevel(severity), text, severityMarks[severity]);
}

/** Renders a topology's status. `severity` is that of its worst problem, or null. */
export function renderStatusBadge(t: Translate, status: string, severity: Severity | null, isStale: boolean): View {
  if (isStale) return renderBadge("idle", t("unobserved"));
  if (severity !== null) return renderProblemBadge(severity, status);
  if (status === "ACTIVE") return renderBadge("good", status);
  return renderBadge(status === "INACTIVE" ? "idle" : "warn", status);
}

export function count(value: number): string {
  return value.toLocaleString("en-US");
}

export function renderHeading(text: string): View {
  return h("h2", null, text);
}

export function renderCheckbox(text: string, checked: boolean, set: (checked: boolean) => void): View {
  return h(
    "label",
    { class: "check" },
    h("input", { type: "checkbox", checked, onChange: () => set(!checked) }),
    ` ${text}`,
  );
}

export interface SearchProps {
  /** Describes what the field searches. */
  readonly description?: string;
  /** The number of rows shown, and the number of all rows. */
  readonly found?: readonly [shown: number, total: number];
}

/** A search field. `/` focuses the first one in a view, and Escape clears it. */
export function search(
  t: Translate,
  filter: string,
  setFilter: (filter: string) => void,
  { description, found }: SearchProps = {},
): View {
  const onInput = (event: InputEvent): void => setFilter((event.target as HTMLInputElement).value);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Escape") setFilter("");
  };
  const input = { type: "search", value: filter, onInput, onKeyDown, "aria-keyshortcuts": "/" };
  return h(
    "div",
    { class: "search" },
    h(
      "label",
      null,
      description === undefined ? t("search") : t("searchIn", { what: description }),
      " ",
      h("input", input),
    ),
    h(
      "span",
      { role: "status", class: "note" },
      found === undefined || filter === "" ? "" : t("shownOf", { shown: found[0], total: found[1] }),
    ),
  );
}

/** Returns true if one of the texts contains the search text. Upper and lower case do not matter. */
export function has(filter: string, ...texts: readonly string[]): boolean {
  const small = filter.trim().toLowerCase();
  return texts.some((text) => text.toLowerCase().includes(small));
}

/** Renders the spans in backticks as code, and any other matches of `names`, which must have no capturing groups. */
export function renderCode(text: string, names?: RegExp): (string | View)[] {
  const code = [/`[^`\n]+`/, ...(names === undefined ? [] : [names])].map(({ source }) => source).join("|");
  const parts = text.split(new RegExp(`(${code})`));
  return parts.map((part, index) => (index % 2 === 0 ? part : h("code", null, part.replace(/^`(.*)`$/, "$1"))));
}
