/** Defines the repairs that `doctor --fix` may apply. None stops a running process or deletes the user's data. */

export type SafeFix =
  | { readonly kind: "remove-pid-file"; readonly path: string }
  | { readonly kind: "start" | "resume"; readonly cluster: string; readonly process: string }
  | { readonly kind: "start-all"; readonly cluster: string }
  /** Writes the file only if there is none. */
  | { readonly kind: "write-file"; readonly path: string; readonly text: string }
  | { readonly kind: "copy-file"; readonly from: string; readonly path: string }
  | CodeFix;

/** A fix for a topology whose code is lost. `topology` is its name, and the supervisor on `node` has a copy. */
export type CodeFix = { readonly cluster: string; readonly id: string; readonly topology: string } & (
  | { readonly kind: "restore-code"; readonly node: string }
  | { readonly kind: "forget-topology" }
);
