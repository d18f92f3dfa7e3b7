/** Changes a file as a lab's text tells the student to. */
import { actionFailedError } from "./errors.ts";
import type { EditAction } from "./lab.ts";

/** Returns the edited text. Throws SL-LAB-VERIFY unless the text to replace occurs exactly once. */
export function applyEdit(text: string, { edit: name, from, to }: EditAction): string {
  const parts = text.split(from);
  if (parts.length === 2) return parts.join(to);
  throw actionFailedError(
    ["edit", name],
    [`${JSON.stringify(from)} is in the file ${parts.length - 1} times, but must be there once`],
  );
}
