/** Detects the user's language. */

export const languages = ["en", "zh"] as const;

/** English and simplified Chinese. */
export type Language = (typeof languages)[number];

/**
 * Uses `requested` (the flag) if given, else STORM_LAB_LANG, else the locale in POSIX's order: the first of LC_ALL,
 * LC_MESSAGES and LANG that is set and not empty. Windows sets none of them, so there the system's own locale counts.
 * Everything but Chinese means English.
 */
export function detectLanguage(
  requested: Language | undefined,
  env: Readonly<Record<string, string | undefined>>,
): Language {
  const locale = [env.STORM_LAB_LANG, env.LC_ALL, env.LC_MESSAGES, env.LANG].find((value) => (value ?? "") !== "");
  const readSystemLocale = () => (env.OS === "Windows_NT" ? new Intl.DateTimeFormat().resolvedOptions().locale : "");
  return requested ?? (/^zh(?![a-z])/i.test(locale ?? readSystemLocale()) ? "zh" : "en");
}
