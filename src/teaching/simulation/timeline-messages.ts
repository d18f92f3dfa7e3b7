/** Finds the timeline's words for each language. */
import type { Language } from "../../platform/i18n/index.ts";
import { chinese } from "./chinese-messages.ts";
import { english, type TimelineMessages } from "./english-messages.ts";

export const timelineMessages: Readonly<Record<Language, TimelineMessages>> = { en: english, zh: chinese };
