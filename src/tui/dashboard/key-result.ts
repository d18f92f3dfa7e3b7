/** The result of a key: the new state, and the effects to carry out. */
import type { UiState } from "./state.ts";

export type Effect =
  | { readonly kind: "quit" }
  | { readonly kind: "redraw" }
  | { readonly kind: "copy"; readonly text: string }
  /** Writes the current view to a file, or starts and ends a recording of the screen. */
  | { readonly kind: "export"; readonly format: "text" | "json" }
  | { readonly kind: "record" }
  /** Gives the terminal to a shell until the shell ends. */
  | { readonly kind: "shell" }
  /** The words after `storm-lab`. */
  | { readonly kind: "run"; readonly args: readonly string[] };

export interface KeyResult {
  readonly state: UiState;
  readonly effects: readonly Effect[];
}

export function withoutEffects(state: UiState): KeyResult {
  return { state, effects: [] };
}
