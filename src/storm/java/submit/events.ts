/** The progress events of submitting a Java topology. */

import type { ProgramEvent } from "../../../java/index.ts";
import type { NameEvent, SubmitEvent } from "../../submit/index.ts";

export type JavaEvent =
  | ProgramEvent
  /** Apache Storm is being uploaded, because the cluster does not have it yet. */
  | { readonly type: "stormUploadStarted"; readonly version: string; readonly totalBytes: number }
  /** Between these two events, the program may write to the terminal itself. */
  | { readonly type: "mainStarted" }
  | { readonly type: "mainEnded" }
  /** A submitted topology sets a key that has no effect on storm-lab's own engine. */
  | { readonly type: "keyIgnored"; readonly key: string; readonly name: string }
  | Extract<SubmitEvent, { readonly type: "uploadProgress" | "submitted" }>
  | NameEvent;
