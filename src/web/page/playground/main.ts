/** The playground's entry point: a page with an embedded simulated cluster. The URL selects the scene. */
import { createTranslator } from "../../../platform/i18n/index.ts";
import { useSettings } from "../settings.ts";
import { h, mount, render, useEffect, useMemo, useState, type View } from "../view.ts";
import { ClusterScene } from "./cluster.ts";
import { messages, type PlaygroundTranslator } from "./messages.ts";
import { formatRoute, getDefaultSecs, nodesMax, type PlaygroundRoute, parseRoute, scenes } from "./route.ts";
import { WalkScene } from "./walk.ts";

function Playground(): View {
  const [settings, change] = useSettings();
  const [{ route, count }, setOpened] = useState({ route: parseRoute(location.hash), count: 0 });
  const reopen = () => setOpened((last) => ({ route: parseRoute(location.hash), count: last.count + 1 }));
  useEffect(() => addEventListener("hashchange", reopen), []);
  const { language, projector } = settings;
  const t = useMemo(() => createTranslator(messages, language), [language]);
  const begin = (next: PlaygroundRoute) => {
    history.pushState(null, "", formatRoute(next));
    reopen();
  };
  const links = scenes.map((scene) => {
    const href = formatRoute({ ...parseRoute(""), scene, seed: route.seed });
    return h("a", { href, "aria-current": scene === route.scene ? "page" : null }, t(scene));
  });
  return [
    h(
      "header",
      null,
      h("h1", null, "storm-lab playground"),
      h("nav", null, ...links),
      h(
        "div",
        { class: "settings" },
        h("button", { onClick: () => change({ language: language === "en" ? "zh" : "en" }) }, t("otherLanguage")),
        h("button", { "aria-pressed": projector, onClick: () => change({ projector: !projector }) }, t("projector")),
      ),
    ),
    h(
      "main",
      { key: count },
      mount(route.scene === "cluster" ? ClusterScene : WalkScene, { route, language, t }),
      renderNewRunForm(route, begin, t),
    ),
  ];
}

function renderNewRunForm(
  route: PlaygroundRoute,
  begin: (route: PlaygroundRoute) => void,
  t: PlaygroundTranslator,
): View {
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    const values = new FormData(event.currentTarget as HTMLFormElement);
    const isRandom = values.has("isRandom");
    const seed = Number(values.get("seed"));
    const nodes = Number(values.get("nodes"));
    begin({
      scene: route.scene,
      seed,
      nodes,
      isRandom,
      durationSecs: getDefaultSecs(isRandom),
      actions: "",
      atMs: null,
    });
  };
  const renderField = (name: "seed" | "nodes" | "isRandom", attributes: object) =>
    h("label", null, t(name), " ", h("input", { name, ...attributes }));
  const ofCluster = [
    renderField("nodes", { type: "number", required: true, min: 1, max: nodesMax, defaultValue: route.nodes }),
    renderField("isRandom", { type: "checkbox", defaultChecked: route.isRandom }),
  ];
  return h(
    "form",
    { class: "bar", onSubmit },
    renderField("seed", {
      type: "number",
      required: true,
      min: 0,
      max: Number.MAX_SAFE_INTEGER,
      defaultValue: route.seed,
    }),
    ...(route.scene === "cluster" ? ofCluster : []),
    h("button", null, t("newRun")),
  );
}

render(mount(Playground, {}), document.getElementById("root") as HTMLElement);
