/** Connects the dashboard's parts: the feed, the keys, the screen, and the commands that it runs. */

import { createTranslator, type Language } from "../../platform/i18n/index.ts";
import { type Runtime, type SpawnOptions, systemFeatures } from "../../runtime/index.ts";
import { UiClient } from "../../storm/client/index.ts";
import { pageColumns } from "../../teaching/lab-engine/index.ts";
import { findKeyAt, paintLine, type Theme, toPlainText } from "../cells.ts";
import { buildClassViews } from "../class/class-views.ts";
import { getBoardTranslator } from "../class/messages.ts";
import type { ClassSnapshot } from "../class/state.ts";
import { openScreen, type Screen } from "../screen.ts";
import { ClusterFeed } from "./cluster-feed.ts";
import { CommandRunner, type CommandStarter } from "./command-runner.ts";
import { getFocus } from "./current-view.ts";
import { buildEditorArgs, createSourceFile, findEditor } from "./editor.ts";
import { formatFailure } from "./error-line.ts";
import { exportViewAsJson, exportViewAsText } from "./export-view.ts";
import { createFileExporter } from "./file-exporter.ts";
import { type Frame, renderFrame } from "./frame.ts";
import { handleClick, handleKey } from "./handle-key.ts";
import type { Effect, KeyResult } from "./key-result.ts";
import { LabController } from "./lab/controller.ts";
import { dependsOnLab } from "./lab/lab-keys.ts";
import type { LabSource } from "./lab/snapshot.ts";
import { getInitialText } from "./lab/step-files.ts";
import { buildBlockRows, wrapRow } from "./lab/text-rows.ts";
import { TypeAhead } from "./lab/type-ahead.ts";
import { dashboardMessages } from "./messages.ts";
import { type ClusterModel, createEmptyModel } from "./model.ts";
import { type KeyContext, releaseLabRow } from "./navigation.ts";
import { openOfferMenu } from "./offer-menu.ts";
import { dotStepMs } from "./panes/graph-pane.ts";
import { startPolling } from "./polling.ts";
import { createInitialState, type UiState, type ViewName } from "./state.ts";

export interface DashboardOptions {
  readonly runtime: Runtime;
  readonly cluster: string;
  /** True means that commands need not name the cluster. */
  readonly isOnlyCluster: boolean;
  /** Set for a cluster that storm-lab did not create. Adds its storm.yaml to the arguments of a command. */
  readonly withConfigOption?: (args: readonly string[]) => readonly string[];
  readonly url: string;
  readonly nodes: ClusterModel["nodes"];
  readonly language: Language;
  /** The initial view. */
  readonly view: ViewName;
  readonly theme: Theme;
  readonly isReadOnly: boolean;
  readonly onlyAscii: boolean;
  /** The folder in which commands run, and into which views are exported. */
  readonly folder: string;
  /** The user's own shell. */
  readonly shell: string;
  /** An alias that defines `storm-lab` in the user's shell. Null if it is already on the PATH. */
  readonly alias: string | null;
  /** Diagnoses the cluster without the ui daemon. It must not prompt. */
  readonly diagnose: () => Promise<ClusterModel["health"]>;
  readonly openLabs: () => Promise<LabSource>;
  /** Reads the class that this machine serves or has joined. Null means that there is none. */
  readonly readClass: () => Promise<ClassSnapshot | null>;
  /** True makes the dashboard sync with the class in every view. */
  readonly hasJoinedClass: () => Promise<boolean>;
  /** Prints the text and waits for Enter. It is called while the dashboard's screen is closed. */
  readonly waitForEnter: (text: string) => Promise<unknown>;
  /** The names of storm-lab's commands. */
  readonly commands: readonly string[];
  readonly starter: CommandStarter;
  /** Environment variables for the commands that the dashboard runs. No other process gets them. */
  readonly environment: Readonly<Record<string, string>>;
  /** Stops the dashboard gracefully. */
  readonly signal: AbortSignal;
  /** Called once with a function that restores the terminal when the process ends, for whatever reason. */
  readonly onOpen: (restore: () => void) => void;
}

/** Changes within this time are painted together. */
const paintMs = 30;
/** The `lab` subcommands that change the step. Key presses are buffered until they finish. */
const stepCommands = ["start", "next", "reset"];
/** The `class` subcommands that prompt the user, and so need control of the terminal. */
const askingCommands = ["join", "leave", "fetch"];
const clockMs = 1000;
const classMs = 1000;
/** The rows of the screen that do not belong to a view's table. */
const reservedPageRows = 8;

/** Resolves when the user quits, with a final message unless `down` cannot remove the cluster. */
export async function runDashboard(options: DashboardOptions): Promise<string | null> {
  using dashboard = new Dashboard(options);
  await dashboard.run();
  if (options.withConfigOption !== undefined) return null;
  return createTranslator(dashboardMessages, options.language)("bye", { name: options.cluster });
}

class Dashboard implements Disposable {
  readonly #options: DashboardOptions;
  readonly #t;
  readonly #feed: ClusterFeed;
  readonly #files;
  readonly #labs;
  readonly #keys = new TypeAhead((key) => this.#handleKey(key));
  readonly #classPoller;
  readonly #commands;
  readonly #left = new AbortController();
  #state;
  #frame: Frame = { lines: [], cursor: null };
  #screen: Screen;
  #isPaintDue = false;

  constructor(options: DashboardOptions) {
    const { runtime, cluster, url, nodes, theme, isReadOnly, language } = options;
    this.#options = options;
    this.#t = createTranslator(dashboardMessages, language);
    this.#state = { ...createInitialState({ theme, isReadOnly }), view: options.view };
    this.#feed = new ClusterFeed({
      runtime,
      client: new UiClient({ runtime, url }),
      diagnose: options.diagnose,
      model: { ...createEmptyModel({ cluster, url, nodes }), isHandBuilt: options.withConfigOption !== undefined },
      focus: () => getFocus(this.#feed.model, this.#state, this.#t),
      changed: () => this.#schedulePaint(),
    });
    const environment = {
      ...options.environment,
      STORM_LAB_LANG: language,
      ...(!options.isOnlyCluster && { STORM_LAB_CLUSTER: cluster }),
    };
    this.#commands = new CommandRunner(runtime, options.starter, environment, (commands) =>
      this.#feed.patch({ commands }),
    );
    this.#files = createFileExporter(runtime, options.folder, this.#t, (change) => this.#updateState(change));
    this.#labs = new LabController({
      runtime,
      t: this.#t,
      openLabs: options.openLabs,
      onSnapshot: (lab) => {
        const before = this.#feed.model.lab?.activeLab;
        if (before?.stepStartedMs !== lab.activeLab?.stepStartedMs) this.#state = releaseLabRow(this.#state);
        if (lab.activeLab?.isDone === true && this.#state.message === this.#t("stepOpen"))
          this.#updateState({ message: "" });
        this.#feed.patch({ lab });
        if (!isReadOnly) this.#commands.expect(lab.activeLab);
      },
      onMessage: (message) => this.#updateState({ message }),
    });
    this.#classPoller = startPolling(runtime.timers, classMs, () => this.#pollClass());
    this.#screen = this.#open();
    options.onOpen(() => this.#screen.close());
  }

  #open(): Screen {
    const screen = openScreen({
      onKey: (key) => {
        // As in a terminal, Ctrl-C discards what was typed ahead.
        if (key === "C-c") this.#keys.clear();
        this.#keys.press(key, dependsOnLab(this.#state, key));
      },
      onClick: (x, y) => {
        const key = findKeyAt(this.#frame.lines, x, y);
        // A click refers to the current screen, so it cannot be buffered for the next step.
        if (key !== null && !(this.#keys.isWaiting && dependsOnLab(this.#state, key)))
          this.#dispatch((state, around) => handleClick(state, key, around));
      },
      onResize: () => this.#paint(),
    });
    screen.useMouse(this.#state.isMouse);
    return screen;
  }

  [Symbol.dispose](): void {
    this.#screen.close();
  }

  async run(): Promise<void> {
    const { runtime, signal } = this.#options;
    const quit = (): void => this.#left.abort();
    signal.addEventListener("abort", quit, { once: true });
    if (signal.aborted) quit();
    this.#paint();
    const clock = runtime.timers.every(clockMs, () => this.#paint());
    const dots = runtime.timers.every(dotStepMs, () => {
      if (hasMovingDots(this.#feed.model, this.#state)) this.#paint();
    });
    if (this.#state.view === "lab") this.#changeLab(this.#labs.refresh());
    await Promise.all([this.#feed, this.#labs, this.#classPoller].map((each) => each.run(this.#left.signal)));
    await this.#commands.stop();
    clock.cancel();
    dots.cancel();
    signal.removeEventListener("abort", quit);
    if (this.#state.isRecording) await this.#files.endRecording("");
  }

  #schedulePaint(): void {
    if (this.#isPaintDue) return;
    this.#isPaintDue = true;
    this.#options.runtime.timers.after(paintMs, () => this.#paint());
  }

  #paint(): void {
    this.#isPaintDue = false;
    if (this.#left.signal.aborted) return;
    const { theme } = this.#state;
    this.#frame = renderFrame(this.#feed.model, this.#state, this.#screen, this.#t);
    const { lines, cursor } = this.#frame;
    this.#screen.paint(
      lines.map((line) => paintLine(line, theme, this.#options.onlyAscii)),
      cursor,
    );
  }

  #handleKey(key: string): void {
    this.#dispatch((state, around) => handleKey(state, key, around));
  }

  /** Buffers the lab's key presses until the screen shows the change. */
  #changeLab(change: Promise<void>): void {
    void this.#keys.holdDuring(change.then(() => this.#paint()));
  }

  #dispatch(reduce: (state: UiState, around: KeyContext) => KeyResult): void {
    const before = this.#state;
    const { model } = this.#feed;
    const pageRows = Math.max(1, this.#screen.rows - reservedPageRows);
    const { commands } = this.#options;
    const { state, effects } = reduce(before, { model, t: this.#t, commands, size: this.#screen, pageRows });
    this.#state = state;
    for (const effect of effects) this.#runEffect(effect);
    const { view, topology, component, znode, log } = state;
    const isSame =
      before.view === view &&
      getFocus(model, before, this.#t).topology === getFocus(model, state, this.#t).topology &&
      before.component === component &&
      before.znode === znode &&
      before.log === log;
    if (before.topology !== topology && model.topology?.id !== topology)
      this.#feed.patch({ topology: null, graph: null, rates: new Map() });
    if (before.component !== component || before.topology !== topology) this.#feed.patch({ component: null });
    if (before.log !== log) this.#feed.patch({ logLines: [] });
    if (before.isMouse !== state.isMouse) this.#screen.useMouse(state.isMouse);
    if (!isSame) this.#feed.refresh();
    if (before.view !== view && view === "lab") this.#changeLab(this.#labs.refresh());
    if (before.view !== view && view === "class") this.#classPoller.now();
    this.#paint();
  }

  #runEffect(effect: Effect): void {
    switch (effect.kind) {
      case "quit":
        this.#left.abort();
        this.#feed.refresh();
        break;
      case "redraw":
        this.#screen.forget();
        break;
      case "copy":
        this.#screen.copy(effect.text);
        break;
      case "export":
        this.#exportView(effect.format);
        break;
      case "record":
        void this.#files.record(this.#screen);
        break;
      case "shell":
        this.#changeLab(this.#openShell());
        break;
      case "edit":
        this.#changeLab(this.#openEditor(effect));
        break;
      case "lab":
        this.#changeLab(this.#labs.act(effect.action));
        break;
      case "interrupt":
        void this.#commands.interrupt(effect.id);
        break;
      case "retry":
        this.#changeLab(this.#retryAfter(effect.args, effect.retryArgs));
        break;
      case "run":
        if (this.#commands.isFull) this.#updateState({ message: this.#t("busy") });
        else if (effect.args[0] === "class" && askingCommands.includes(effect.args[1] ?? ""))
          this.#changeLab(this.#runClassCommand(effect.args));
        else if (effect.args[0] === "lab" && stepCommands.includes(effect.args[1] ?? ""))
          this.#changeLab(this.#runCommand(effect.args));
        else void this.#runCommand(effect.args);
        break;
    }
  }

  async #runCommand(args: readonly string[]): Promise<void> {
    const running = this.#commands.run(
      this.#options.withConfigOption?.(args) ?? args,
      this.#getWorkingFolder(args[0] ?? ""),
    );
    const replaces = this.#feed.model.lab !== null && args[0] === "submit" && args.includes("--replace");
    const exitCode = await (replaces ? this.#labs.pauseDuring(running) : running);
    // Discard the buffered keys, because the lab failed to start.
    if (args[0] === "lab" && args[1] === "start" && exitCode !== 0) {
      this.#keys.clear();
      this.#state = openOfferMenu(this.#state, this.#feed.model, args, this.#t);
    }
    this.#feed.refresh();
    if (this.#feed.model.lab !== null) await this.#labs.refresh();
  }

  async #retryAfter(args: readonly string[], retryArgs: readonly string[]): Promise<void> {
    if ((await this.#commands.run(args, this.#options.folder)) === 0) await this.#runCommand(retryArgs);
    else this.#keys.clear();
  }

  #runClassCommand(args: readonly string[]): Promise<void> {
    const { environment, language, folder } = this.#options;
    // The next student must not see the previous one's output.
    this.#commands.clear();
    const env = { ...environment, STORM_LAB_LANG: language };
    return this.#lendTerminal("storm-lab", args, `$ storm-lab ${args.join(" ")}`, { cwd: folder, env });
  }

  #exportView(format: "text" | "json"): void {
    const { model } = this.#feed;
    const { view } = this.#state;
    const english = createTranslator(dashboardMessages, "en");
    if (format === "text") void this.#files.save(`${view}.txt`, exportViewAsText(model, this.#state, this.#t));
    else void this.#files.save(`${view}.json`, exportViewAsJson(model, this.#state, english));
  }

  #openShell(): Promise<void> {
    const { shell, cluster, alias } = this.#options;
    const greeting = this.#t("inShell", { cluster }) + (alias === null ? "" : `\n${this.#t("aliasFirst", { alias })}`);
    // Print the step again, because the shell hides the commands that the student needs to type.
    const lab = this.#state.view === "lab" ? this.#feed.model.lab?.activeLab : null;
    const lines = buildBlockRows(lab?.page.task ?? []).flatMap((row) => wrapRow(row, pageColumns));
    const task = lab == null ? [] : [...lines.map(toPlainText), ""];
    return this.#lendTerminal(shell, [], [...task, greeting].join("\n"));
  }

  async #openEditor({ file, line, isNew }: Effect & { kind: "edit" }): Promise<void> {
    const { runtime, language } = this.#options;
    const editor = await findEditor(runtime);
    if (editor === null) return this.#updateState({ message: this.#t("noEditor") });
    const { program } = editor;
    const path = `${this.#getWorkingFolder("")}/${file}`;
    try {
      if (isNew === true) await createSourceFile(runtime, path, getInitialText(file));
    } catch (error) {
      return this.#updateState({ message: formatFailure(error, language) });
    }
    const args = buildEditorArgs(editor, systemFeatures.hasDrives ? path.replaceAll("/", "\\") : path, line);
    const message = this.#t("inEditor", { file, editor: program });
    if (!editor.hasWindow) return this.#lendTerminal(program, args, message);
    // Detach the editor, which may have unsaved text on exit. Windows shows its window only with this `output`.
    await runtime.processes.spawn({ program, args, output: "terminal", detached: true }).then(
      () => this.#updateState({ message }),
      (error: unknown) => this.#updateState({ message: formatFailure(error, language) }),
    );
  }

  /** Hands the terminal to a program until it exits. */
  async #lendTerminal(
    program: string,
    args: readonly string[],
    greeting: string,
    overrides: Pick<SpawnOptions, "cwd" | "env"> = {},
  ): Promise<void> {
    const { runtime, cluster } = this.#options;
    if (this.#state.isRecording) await this.#files.endRecording("");
    this.#screen.close();
    // These keys were meant for the program, and must not act on the cluster afterwards.
    this.#keys.clear();
    this.#screen.print(greeting);
    try {
      const env = this.#feed.model.isHandBuilt ? {} : { STORM_LAB_CLUSTER: cluster };
      const child = await runtime.processes.spawn({
        program,
        args,
        cwd: this.#getWorkingFolder(""),
        env,
        output: "terminal",
        ...overrides,
      });
      await child.exited;
      // Wait for Enter, or the dashboard would cover the command's output before the user can read it.
      if (program === "storm-lab") await this.#options.waitForEnter(`\n${this.#t("enterToReturn")}`);
    } catch (error) {
      this.#state = { ...this.#state, message: formatFailure(error, this.#options.language) };
    }
    if (this.#left.signal.aborted) return;
    this.#screen = this.#open();
    this.#state = releaseLabRow(this.#state);
    if (this.#feed.model.lab !== null) await this.#labs.refresh();
  }

  /**
   * During a lab, commands run in the lab's folder, since they name its files.
   * The lab commands themselves run in the dashboard's folder.
   */
  #getWorkingFolder(verb: string): string {
    const { folder } = this.#options;
    return verb === "lab" ? folder : (this.#feed.model.lab?.activeLab?.folder ?? folder);
  }

  async #pollClass(): Promise<void> {
    try {
      if (this.#feed.model.lab === null && (await this.#options.hasJoinedClass())) await this.#labs.refresh();
      if (this.#state.view !== "class") return;
      const snapshot = await this.#options.readClass();
      this.#feed.patch({ classViews: buildClassViews(snapshot, getBoardTranslator(this.#options.language)) });
    } catch (error) {
      this.#updateState({ message: formatFailure(error, this.#options.language) });
    }
  }

  #updateState(change: Pick<Partial<UiState>, "message" | "isRecording">): void {
    this.#state = { ...this.#state, ...change };
    this.#paint();
  }
}

function hasMovingDots({ graph, rates }: ClusterModel, { view, frozen }: UiState): boolean {
  const hasGraph = graph !== null && ["overview", "topologies", "graph", "results"].includes(view);
  return hasGraph && frozen === null && [...rates.values()].some((rate) => rate > 0);
}
