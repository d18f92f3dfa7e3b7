/** Finds the timeline's words for each language. */
import type { Language } from "../language/index.ts";
import { chinese } from "./chinese-words.ts";
import { english, type TimelineMessages } from "./words.ts";

export const timelineMessages: Readonly<Record<Language, TimelineMessages>> = { en: english, zh: chinese };
