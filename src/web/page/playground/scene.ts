/** The playground's scenes share these parts. */
import { type Language, localize, type Text } from "../../../platform/i18n/index.ts";
import { h, type View } from "../view.ts";
import type { PlaygroundTranslator } from "./messages.ts";
import type { PlaygroundRoute } from "./route.ts";

/** A scene is made anew when one of these changes. */
export interface SceneProps {
  readonly route: PlaygroundRoute;
  readonly language: Language;
  readonly t: PlaygroundTranslator;
}

export function renderFailure(texts: readonly (string | Text)[], language: Language): View {
  return h(
    "div",
    { class: "failure", role: "alert" },
    ...texts.map((text) => h("div", null, localize(language, text))),
  );
}

/** A button that cannot be used keeps the keyboard's focus, which a disabled one would drop. */
export function renderActionButton(text: string, can: boolean, onClick: () => void): View {
  return h("button", { "aria-disabled": !can, onClick: can ? onClick : null }, text);
}
