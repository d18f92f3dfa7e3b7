/**
 * Renders tabs as links, so that the URL contains the selected tab. Source of the roles and keys: WAI-ARIA's tabs
 * pattern.
 */
import { h, type View } from "./view.ts";

interface Tab {
  readonly title: string;
  readonly href: string;
  readonly isChosen: boolean;
}

/** Renders the tabs, with `panel` as the selected tab's content. The arrow keys, Home and End switch tabs. */
export function renderTabs(label: string, tabs: readonly Tab[], panel: View): View {
  const links = tabs.map(({ title, href, isChosen }) =>
    h("a", { href, role: "tab", "aria-selected": `${isChosen}`, tabindex: isChosen ? 0 : -1 }, title),
  );
  const chosen = tabs.find(({ isChosen }) => isChosen);
  return [
    h("div", { class: "tabs", role: "tablist", "aria-label": label, onKeyDown: chooseByKey }, links),
    h("div", { key: chosen?.href, role: "tabpanel", "aria-label": chosen?.title }, panel),
  ];
}

function chooseByKey(event: KeyboardEvent): void {
  const links = Array.from((event.currentTarget as HTMLElement).querySelectorAll("a"));
  const at = links.indexOf(event.target as HTMLAnchorElement);
  const index = { ArrowLeft: at - 1, ArrowRight: (at + 1) % links.length, Home: 0, End: -1 }[event.key];
  // With Alt or Meta, the arrow keys move through the browser's history.
  if (index === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  links.at(index)?.focus();
  links.at(index)?.click();
}
