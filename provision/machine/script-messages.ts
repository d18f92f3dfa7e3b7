/** Lets the generated shell scripts print their messages in the user's language. This code is pure. */
import type { Text } from "../../src/platform/i18n/index.ts";

/** Sets `$lang` by the rule of `detectLanguage`, and defines the shell function `say`. */
export const sayFunction = `case \${STORM_LAB_LANG:-\${LC_ALL:-\${LC_MESSAGES:-$LANG}}} in
  [Zz][Hh] | [Zz][Hh][!A-Za-z]*) lang=zh ;;
  *) lang=en ;;
esac
# say ENGLISH CHINESE: prints a message in the user's language.
say() { if [ $lang = zh ]; then echo "$2"; else echo "$1"; fi; }`;

/**
 * Returns the shell command that prints `text`. The shell expands the `$` variables in it. It depends on `sayFunction`.
 *
 * @example
 * formatSay({ en: "$name started", zh: "$name 已启动" }); // say "$name started" "$name 已启动"
 */
export function formatSay({ en, zh }: Text): string {
  return `say ${[en, zh].map((text) => `"${text.replaceAll(/["`\\]/g, "\\$&")}"`).join(" ")}`;
}
