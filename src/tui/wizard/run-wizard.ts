/**
 * Runs the wizard until all questions are answered, or until it is interrupted.
 * After an interruption, the answers are saved for the next time.
 */
import {
  findFreePortBlock,
  getHomeForUser,
  getTraits,
  listLocalClusterServices,
  listProxiedServices,
  type ProvisionContext,
} from "../../../provision/index.ts";
import { type Language, wrapText } from "../../platform/i18n/index.ts";
import { listExternalServers } from "../../services/index.ts";
import type { Answers } from "./answers.ts";
import { checkAnswer, checkEngine, checkProgram, listWarnings, type MachineLimits } from "./checks.ts";
import type { Draft } from "./draft.ts";
import { applyReply, beginFlow, type Flow, getCurrentQuestion } from "./flow.ts";
import { HostLogins, type HostsOptions } from "./host-logins.ts";
import { KeyRouter, type TerminalInput } from "./key-router.ts";
import { choose, type PromptResult, promptText } from "./prompts.ts";
import { type Choice, getQuestion, isFault, type MachineState, type Question } from "./questions.ts";
import { findRunningServers, isLoginFailing, offerServers } from "./running-servers.ts";
import { deleteSavedAnswers, readKept, type SavedAnswers, saveAnswers } from "./saved-answers.ts";
import { Screen, type WizardTerminal } from "./screen.ts";
import { type Heading, SubPrompt } from "./sub-prompt.ts";
import { getWizardTranslator, type WizardTranslator } from "./texts.ts";
import { formatMemoryByMachine, formatShortFootprint, planLines } from "./view.ts";

export interface WizardOptions {
  readonly context: ProvisionContext;
  readonly language: Language;
  readonly input: TerminalInput;
  readonly terminal: WizardTerminal;
  readonly ascii: boolean;
  readonly interrupted: AbortSignal;
  /** Reports each new size of the terminal until the returned function is called. */
  readonly onResize: (listener: () => void) => () => void;
  readonly machine: MachineLimits;
  readonly draft: Draft;
  /** The answers from command-line flags. */
  readonly given: Partial<Answers>;
  /** True means that the cluster of the edited file exists on this machine. */
  readonly clusterExists: boolean;
  /** The user who logs in to hosts. */
  readonly localUser: HostsOptions["localUser"];
}

/** Runs the wizard. If it is interrupted, saves the answers and returns null. */
export async function runWizard(options: WizardOptions): Promise<Answers | null> {
  const { context, input, terminal, interrupted } = options;
  const t = getWizardTranslator(options.language, options.ascii);
  const keys = new KeyRouter(input, context.runtime.timers);
  const screen = new Screen(terminal, options.draft, t, options.ascii);
  const stop = (): void => keys.interrupt();
  interrupted.addEventListener("abort", stop);
  const release = options.onResize(() => {
    if (screen.dependsOnSize) keys.redraw();
  });
  if (interrupted.aborted) stop();
  try {
    await using wizard = new Wizard(options, keys, screen, t);
    return await wizard.run();
  } finally {
    interrupted.removeEventListener("abort", stop);
    release();
    keys.close();
    screen.close();
  }
}

/** The choice that switches to free-text input. */
const other = "other";

class Wizard implements AsyncDisposable {
  readonly #options: WizardOptions;
  readonly #keys: KeyRouter;
  readonly #screen: Screen;
  readonly #t: WizardTranslator;
  #flow: Flow;
  #helps = false;
  /** The typed text that was not accepted. */
  #typed: string | null = null;
  /** True means that the user types an answer instead of choosing one. */
  #types = false;
  /** The highlighted choice, for when the question is drawn again. Null means that the question is new. */
  #pointed: string | null = null;
  #surroundings: MachineState;
  #heading: Heading;
  readonly #subPrompt: SubPrompt;
  readonly #logins: HostLogins;

  constructor(options: WizardOptions, keys: KeyRouter, screen: Screen, t: WizardTranslator) {
    this.#options = options;
    this.#keys = keys;
    this.#screen = screen;
    this.#t = t;
    this.#flow = beginFlow(options.draft.start, options.given);
    const { clusterExists, context, localUser, language, draft } = options;
    this.#surroundings = { freeBlock: null, classicFault: null, programFault: null, homes: [], clusterExists };
    this.#heading = { title: this.#title(), answered: [] };
    this.#subPrompt = new SubPrompt(keys, screen, t, () => ({ ...this.#heading, answers: this.#flow.answers }));
    const known = draft.toSpec(draft.start).hosts;
    this.#logins = new HostLogins({ context, localUser, language, known }, this.#subPrompt, t);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#logins[Symbol.asyncDispose]();
  }

  async run(): Promise<Answers | null> {
    const { context, draft } = this.#options;
    const kept = await readKept(context, draft.file);
    if (kept.length > 0) {
      const resume = await this.#askResume();
      if (resume === null) return null;
      if (resume) await this.#replay(kept);
    }
    await this.#checkGivenTarget();
    await this.#reachGiven();
    for (;;) {
      const question = getCurrentQuestion(this.#flow);
      if (question === null) break;
      await this.#inspectMachine(question);
      const prompted = await this.#ask(question);
      if (prompted.kind === "redraw") continue;
      if (prompted.kind === "interrupted") {
        await saveAnswers(context, draft.file, this.#listAnswered());
        return null;
      }
      await this.#take(question, prompted);
    }
    await deleteSavedAnswers(context);
    return this.#flow.answers;
  }

  /** Asks for the target anyway if a flag selected containers but no container engine responds. */
  async #checkGivenTarget(): Promise<void> {
    const { answers, given } = this.#flow;
    const { target, ...others } = given;
    if (target === undefined) return;
    const fault = await this.#tryAnswer(getQuestion("target"), answers);
    if (fault !== null) this.#flow = { ...beginFlow(answers, others), fault };
  }

  /** Asks for the hosts anyway if those from the flags are unreachable. */
  async #reachGiven(): Promise<void> {
    const { answers, given } = this.#flow;
    const { hosts, ...others } = given;
    if (hosts === undefined || !getTraits(answers).usesHostList) return;
    const fault = await this.#tryAnswer(getQuestion("hosts"), answers);
    if (fault !== null) this.#flow = { ...beginFlow(answers, others), fault: fault === "" ? null : fault };
  }

  async #take(question: Question, prompted: PromptResult): Promise<void> {
    this.#helps = prompted.kind === "help";
    if (this.#helps) return;
    const types = this.#types;
    this.#typed = null;
    this.#types = false;
    this.#pointed = null;
    if (prompted.kind === "again") this.#flow = { ...this.#flow, fault: null };
    if (prompted.kind === "back") this.#flow = applyReply(this.#flow, { kind: "back" }, this.#t);
    if (prompted.kind !== "answer") return;
    const next = applyReply(this.#flow, { kind: "answer", text: prompted.text }, this.#t);
    if (question.key === "extras" && next.fault === null) return this.#offerServers(next);
    const live = next.fault === null ? await this.#tryAnswer(question, next.answers) : null;
    this.#flow = live === null ? next : { ...this.#flow, fault: live === "" ? null : live };
    if (live === null && next.fault === null) return;
    this.#typed = prompted.text;
    if (question.key === "target") this.#pointed = prompted.text;
    this.#types = types;
  }

  /** Offers any running servers, and then advances to `next` unless the user goes back. */
  async #offerServers(next: Flow): Promise<void> {
    const { context, draft } = this.#options;
    const { hosts } = this.#logins;
    const { target, services } = draft.toSpec(next.answers);
    const managed = getTraits({ target }).sharesMachine
      ? await listLocalClusterServices(context)
      : (await Promise.all(hosts.map(listProxiedServices))).flat();
    const found = await findRunningServers(context.runtime, hosts, next.answers, managed);
    const servers = [...listExternalServers(services), ...found];
    const answers = await offerServers(this.#subPrompt, servers, next.answers, this.#t, (server) =>
      isLoginFailing(context.runtime, target, hosts, server),
    );
    if (answers !== null) this.#flow = { ...next, answers };
  }

  /** Validates an answer. Returns null if it works, "" if the user went back, and otherwise the error message. */
  async #tryAnswer({ key }: Question, answers: Answers): Promise<string | null> {
    const { context, language } = this.#options;
    // A file that is only printed or saved may be for another machine.
    const mayStart = (this.#flow.given.ending ?? "up") === "up";
    if (key === "target" && answers.target === "containers" && mayStart) return checkEngine(context, answers, language);
    if (key === "hosts") {
      const reached = await this.#logins.reach(answers);
      if (reached === "reached") return null;
      return reached === "left" ? "" : reached.fault;
    }
    if (key === "home") {
      const node = await this.#logins.findRefusingHost(answers.home);
      return node === null ? null : this.#t("homeRefused", { node, home: answers.home });
    }
    return checkAnswer(context, this.#logins.hosts, key, answers, this.#t);
  }

  /** Collects the machine state that a question's choices depend on. */
  async #inspectMachine({ key }: Question): Promise<void> {
    const { context } = this.#options;
    if (key === "target")
      this.#surroundings = { ...this.#surroundings, programFault: await checkProgram(context, this.#options.language) };
    if (key === "home") await this.#findHomes();
    if (key !== "ports") return;
    const classic: Answers = { ...this.#flow.answers, ports: "classic" };
    const classicFault = await checkAnswer(context, this.#logins.hosts, "ports", classic, this.#t);
    const freeBlock = this.#surroundings.freeBlock ?? (await this.#findDefaultPortBlock());
    this.#surroundings = { ...this.#surroundings, freeBlock, classicFault };
    const { ports } = this.#flow.answers;
    const needsClassic = ports === "classic" || (ports === "auto" && getTraits(classic).usesHostList);
    if (needsClassic && classicFault !== null)
      this.#flow = { ...this.#flow, answers: { ...this.#flow.answers, ports: freeBlock ?? "free" } };
  }

  async #findHomes(): Promise<void> {
    const { answers } = this.#flow;
    const own = new Set(this.#logins.hosts.map(({ home }) => getHomeForUser(home)));
    const homes = await this.#logins.filterCreatableHomes([answers.home, ...(own.size === 1 ? own : [])]);
    this.#surroundings = { ...this.#surroundings, homes };
    const [first = answers.home] = homes;
    this.#flow = { ...this.#flow, answers: { ...answers, home: first } };
  }

  /** Returns the first port of the block to offer: the one already configured, else a free one for hosts, else null. */
  async #findDefaultPortBlock(): Promise<number | null> {
    const { context, draft } = this.#options;
    if (typeof draft.start.ports === "number") return draft.start.ports;
    return getTraits(this.#flow.answers).usesHostList ? findFreePortBlock(context.runtime).catch(() => null) : null;
  }

  async #ask(question: Question): Promise<PromptResult> {
    const t = this.#t;
    const flow = this.#flow;
    const screen = this.#screen;
    const { answers, asked, at } = flow;
    const isLast = question.key === "ending";
    const choices = question.choices(this.#surroundings, answers, t);
    this.#heading = {
      title: `${this.#title()}   ${t("progress", { number: at + 1, total: asked.length })}`,
      answered: asked.slice(0, at).map(getQuestion),
    };
    screen.showQuestion(answers, question, {
      ...this.#heading,
      notes: this.#helps ? [t(`${question.key}Help`)] : [],
      warnings: isLast ? listWarnings(this.#options.machine, answers, t) : [],
      fault: flow.fault,
    });
    const { columns } = screen.getPromptStyle();
    if (isLast)
      screen.printLines([...planLines(answers, t), ...wrapText(formatMemoryByMachine(answers, t), columns), ""]);
    if (choices.length === 0) return this.#askText(question, `${t(`${question.key}Ask`)}`);
    if (this.#types) return this.#askTyped(question);
    const prompted = await this.#choose(question, choices);
    return prompted.kind === "answer" && prompted.text === other ? this.#askTyped(question) : prompted;
  }

  #choose(question: Question, choices: readonly Choice[]): Promise<PromptResult> {
    const t = this.#t;
    const flow = this.#flow;
    const screen = this.#screen;
    const more = question.open ? [{ text: other, label: t("other"), note: "" }] : [];
    const current = this.#pointed ?? question.getText(flow.answers);
    return choose(this.#keys, screen.getPromptStyle(), {
      message: t(`${question.key}Ask`),
      choices: [...choices, ...more],
      current: choices.some(({ text }) => text === current) || !question.open ? current : other,
      tip: t("keysChoice"),
      onPoint: (text) => {
        this.#pointed = text;
        this.#preview(question, text);
      },
    });
  }

  /** Lets the user type an answer. Esc returns to the choices. */
  async #askTyped(question: Question): Promise<PromptResult> {
    this.#types = true;
    const message = { sizes: "sizesTyped", home: "homeTyped", allow: "allowTyped" } as const;
    const { key } = question;
    const prompted = await this.#askText(question, this.#t(key in message ? message[key as "home"] : "portsTyped"));
    return prompted.kind === "back" ? { kind: "again" } : prompted;
  }

  #askText(question: Question, message: string): Promise<PromptResult> {
    const t = this.#t;
    const flow = this.#flow;
    return promptText(this.#keys, this.#screen.getPromptStyle(), {
      message,
      current: this.#typed ?? question.getText(flow.answers),
      isCorrection: this.#typed !== null,
      tip: t("keysText"),
      lead: (typed) => {
        const sized = this.#preview(question, typed === "" ? question.getText(flow.answers) : typed);
        return question.key === "sizes" ? `[${formatShortFootprint(sized, t)}] ` : "";
      },
    });
  }

  #preview(question: Question, text: string): Answers {
    const read = question.read(text, this.#flow.answers, this.#t);
    const answers = isFault(read) ? this.#flow.answers : read;
    this.#screen.preview(answers);
    return answers;
  }

  /** Asks whether to resume the saved answers. Returns null if interrupted. */
  async #askResume(): Promise<boolean | null> {
    const t = this.#t;
    const answer = await this.#subPrompt.choose({
      message: t("resumeAsk"),
      choices: [
        { text: "yes", label: t("resumeYes"), note: t("resumeYesNote") },
        { text: "no", label: t("resumeNo"), note: t("resumeNoNote") },
      ],
      help: t("resumeHelp"),
    });
    return answer === null ? null : answer === "yes";
  }

  /** Replays the saved answers, up to the first one that is no longer accepted. */
  async #replay(kept: SavedAnswers): Promise<void> {
    const texts = new Map(kept);
    for (;;) {
      const question = getCurrentQuestion(this.#flow);
      const text = question === null ? undefined : texts.get(question.key);
      if (question === null || text === undefined) return;
      await this.#take(question, { kind: "answer", text });
      if (this.#flow.fault !== null) return;
    }
  }

  #title(): string {
    const { draft } = this.#options;
    return draft.file === null ? this.#t("title") : this.#t("titleEdit", { file: draft.file });
  }

  #listAnswered(): SavedAnswers {
    const { answers, asked, at } = this.#flow;
    return asked.slice(0, at).map((key) => [key, getQuestion(key).getText(answers)]);
  }
}
