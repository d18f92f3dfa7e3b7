/** The moments at which a lab keeps a copy of the student's files. */

/**
 * Why a version was kept. `starter`: a start or a reset wrote it. `replaced`: a start or a reset was about to replace
 * it. `passed`: it passed the check of `step`, which counts from 1.
 */
export type Checkpoint = { readonly kind: "starter" | "replaced" } | { readonly kind: "passed"; readonly step: number };

/** Keeps a copy of a lab's folder. If `program` is given, it is kept in place of the program that is there now. */
export type SaveCheckpoint = (
  source: { readonly lab: string; readonly folder: string },
  checkpoint: Checkpoint,
  program?: ReadonlyMap<string, Uint8Array>,
) => Promise<void>;
