/** Escapes text for HTML. */
import { escapeMarkup } from "../../platform/base/index.ts";

/** Returns a text that can stand between two tags, and in an attribute with double quotes. */
export function escapeHtml(text: string): string {
  return escapeMarkup(text).replaceAll('"', "&quot;");
}
