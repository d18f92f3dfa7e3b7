/**
 * Picks the language for the launcher's own texts.
 * It repeats the rule of `detectLanguage`, since an old Node cannot load TypeScript.
 */

/** Returns the text in the user's language. `text` is `{ en, zh }`, or a string that is the same in both. */
export function localize(text) {
  if (typeof text === "string") return text;
  const { env, argv } = process;
  const requested = /(?:^| )--lang[ =](en|zh)(?: |$)/.exec(argv.slice(2).join(" "))?.[1];
  const locale = [requested, env.STORM_LAB_LANG, env.LC_ALL, env.LC_MESSAGES, env.LANG].find(
    (value) => (value ?? "") !== "",
  );
  const systemLocale = env.OS === "Windows_NT" ? new Intl.DateTimeFormat().resolvedOptions().locale : "";
  return /^zh(?![a-z])/i.test(locale ?? systemLocale) ? text.zh : text.en;
}
