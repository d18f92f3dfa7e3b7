/**
 * Runs in the browser, before the page is drawn. It adds a colour switch, copy buttons and live search, and keeps the
 * reader's section when the language changes.
 */

const root = document.documentElement;
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");
/** Uses a cookie because the server's port changes at each start, and localStorage is separate for each port. */
const schemeCookie = "storm-lab-docs-scheme";
const cookieSecs = 365 * 24 * 3600;
const typingPauseMs = 150;
const copiedShownMs = 2000;
const suggestionsMax = 8;
/** The first search builds the index, which takes seconds on a slow laptop. */
const searchMsMax = 20_000;

let chosenScheme = new RegExp(`${schemeCookie}=(dark|light)`).exec(document.cookie)?.[1];

applyScheme();
systemIsDark.addEventListener("change", applyScheme);
document.addEventListener("DOMContentLoaded", () => {
  enableSchemeSwitch(document.querySelector("header .scheme"));
  keepSection(document.querySelector("header a[hreflang]"));
  enableSuggestions(document.querySelector("header form"));
  for (const block of document.querySelectorAll("main pre:not(.source)")) addCopyButton(block);
});

function applyScheme() {
  const scheme = chosenScheme ?? (systemIsDark.matches ? "dark" : "light");
  root.dataset.scheme = scheme;
  // An SVG image takes its colours from this property of the page.
  root.style.colorScheme = scheme;
  document.querySelector("header .scheme")?.setAttribute("aria-pressed", `${scheme === "dark"}`);
}

function enableSchemeSwitch(button) {
  applyScheme();
  button.addEventListener("click", () => {
    chosenScheme = root.dataset.scheme === "dark" ? "light" : "dark";
    document.cookie = `${schemeCookie}=${chosenScheme}; path=/; max-age=${cookieSecs}; samesite=strict`;
    applyScheme();
  });
}

function keepSection(link) {
  const anchors = new Map(Object.entries(JSON.parse(link.dataset.anchors)));
  const update = () => {
    const anchor = anchors.get(findCurrentHeading()?.id) ?? "";
    link.href = `${link.pathname}${link.search}${anchor === "" ? "" : `#${anchor}`}`;
  };
  // The other two events precede "Open in new tab" and "Copy link".
  for (const type of ["click", "auxclick", "contextmenu"]) link.addEventListener(type, update);
}

/** Returns the heading of the section that is being read: the linked one if it is in view, or else the topmost one. */
function findCurrentHeading() {
  const getTop = (heading) => heading.getBoundingClientRect().top;
  const headings = [...document.querySelectorAll("article :is(h2, h3, h4, h5, h6)[id]")];
  const linked = headings.find((heading) => heading.matches(":target"));
  if (linked !== undefined && getTop(linked) >= 0 && getTop(linked) < innerHeight) return linked;
  return scrollY === 0 ? undefined : headings.findLast((heading) => getTop(heading) < innerHeight / 4);
}

function addCopyButton(block) {
  const button = document.querySelector("#copy-button").content.firstElementChild.cloneNode(true);
  const label = button.textContent;
  // The button is outside the block, so it stays in place when a long line is scrolled.
  const frame = document.createElement("div");
  frame.className = "copyable";
  block.replaceWith(frame);
  frame.append(block, button);
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(block.textContent);
      button.textContent = button.dataset.copied;
    } catch {
      getSelection().selectAllChildren(block);
      button.textContent = button.dataset.refused;
    }
    setTimeout(() => {
      button.textContent = label;
    }, copiedShownMs);
  });
}

function enableSuggestions(form) {
  const input = form.querySelector("input");
  const panel = form.querySelector(".suggestions");
  let timer;
  const update = async () => {
    const query = input.value.trim();
    const found = query === "" ? null : await fetchSuggestions(form.action, query);
    // Ignore a late response to an earlier query.
    if (query !== input.value.trim()) return;
    panel.replaceChildren(found ?? "");
    panel.hidden = found === null;
  };
  const updateSoon = (event) => {
    clearTimeout(timer);
    // While an input method composes Chinese, the field holds only pinyin.
    if (!event.isComposing) timer = setTimeout(() => void update(), typingPauseMs);
  };
  input.addEventListener("input", updateSoon);
  input.addEventListener("compositionend", updateSoon);
  form.addEventListener("keydown", (event) => {
    if (!event.isComposing && !panel.hidden) handleSuggestionKey(event, input, panel);
  });
  document.addEventListener("click", ({ target }) => {
    if (target !== input) panel.hidden = true;
  });
}

/** Returns the top results from the search page, or its "no results" note. Says so if the server is down. */
async function fetchSuggestions(searchUrl, query) {
  const signal = AbortSignal.timeout(searchMsMax);
  const html = await fetch(`${searchUrl}?${new URLSearchParams({ q: query })}`, { signal }).then(
    (response) => response.text(),
    () => null,
  );
  if (html === null) return document.querySelector("#server-down").content.cloneNode(true);
  const found = new DOMParser().parseFromString(html, "text/html").querySelector("main > h1 + *");
  found?.removeAttribute("class");
  for (const item of [...(found?.children ?? [])].slice(suggestionsMax)) item.remove();
  return found;
}

function handleSuggestionKey(event, input, panel) {
  const stops = [input, ...panel.querySelectorAll("a")];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined && event.key !== "Escape") return;
  event.preventDefault();
  panel.hidden = step === undefined;
  const next = step === undefined ? input : stops.at((stops.indexOf(document.activeElement) + step) % stops.length);
  next.focus();
}
