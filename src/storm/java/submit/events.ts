/** The events of a submission in Java. */

import type { ProgramEvent } from "../../../java/index.ts";
import type { SubmitEvent } from "../../submit/index.ts";

export type JavaEvent =
  | ProgramEvent
  /** The cluster lacks Apache Storm for its nodes, and gets it now. */
  | { readonly type: "stormUploadStarted"; readonly version: string; readonly totalBytes: number }
  /** A submitted topology sets a key that has no effect on storm-lab's own engine. */
  | { readonly type: "keyIgnored"; readonly key: string; readonly name: string }
  | Extract<SubmitEvent, { readonly type: "uploadProgress" | "killed" | "waitingForName" | "submitted" }>;
