/** The settings that this browser remembers: language, theme and size. */
import type { Language } from "../../platform/i18n/index.ts";
import { useState } from "./view.ts";

export interface Settings {
  readonly language: Language;
  /** `auto` follows the system. */
  readonly theme: "auto" | "light" | "dark";
  /** Enlarges everything, so that it is readable from the back of a room. */
  readonly projector: boolean;
}

const storageKey = "storm-lab.settings";

/** Returns the settings, which it applies to the document, and the function that changes and stores some of them. */
export function useSettings(): [Settings, (changes: Partial<Settings>) => void] {
  const [settings, setSettings] = useState(() => showSettings(readSettings()));
  const change = (changes: Partial<Settings>): void => {
    keepSettings(changes);
    setSettings(showSettings({ ...settings, ...changes }));
  };
  return [settings, change];
}

function readSettings(): Settings {
  const byDefault: Settings = {
    language: navigator.language.toLowerCase().startsWith("zh") ? "zh" : "en",
    theme: "auto",
    projector: false,
  };
  try {
    const kept = JSON.parse(localStorage.getItem(storageKey) ?? "{}") as Partial<Settings>;
    return {
      language: kept.language === "zh" || kept.language === "en" ? kept.language : byDefault.language,
      theme: kept.theme === "light" || kept.theme === "dark" ? kept.theme : "auto",
      projector: kept.projector === true,
    };
  } catch {
    return byDefault;
  }
}

/** Stores only the changes, because another tab may have changed the other settings. */
function keepSettings(changes: Partial<Settings>): void {
  try {
    localStorage.setItem(storageKey, JSON.stringify({ ...readSettings(), ...changes }));
  } catch {
    // The page also works if local storage is unavailable.
  }
}

export function isDarkTheme({ theme }: Settings): boolean {
  return theme === "dark" || (theme === "auto" && matchMedia("(prefers-color-scheme: dark)").matches);
}

function showSettings(settings: Settings): Settings {
  const { documentElement: root } = document;
  root.lang = settings.language === "zh" ? "zh-CN" : "en";
  root.dataset.theme = settings.theme;
  root.dataset.size = settings.projector ? "projector" : "usual";
  return settings;
}
