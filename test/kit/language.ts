/** The language in which this file's commands print. The runner gives each slow file English or Chinese. */
import type { Language } from "../../src/platform/i18n/index.ts";

export const testLanguage: Language = process.env.STORM_LAB_LANG === "zh" ? "zh" : "en";
