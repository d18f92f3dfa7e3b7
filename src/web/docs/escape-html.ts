/** Escapes text for HTML. */
import { escapeMarkup } from "../../platform/base/index.ts";

/** Escapes text for element content and for double-quoted attributes. */
export function escapeHtml(text: string): string {
  return escapeMarkup(text).replaceAll('"', "&quot;");
}
