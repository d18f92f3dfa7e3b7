/** The explanation and the suggested fix for a Java program's failure. */
import type { Text } from "../../platform/i18n/index.ts";

export interface Advice {
  readonly why: Text;
  readonly hint: Text;
}
