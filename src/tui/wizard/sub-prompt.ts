/** Asks follow-up questions about what the wizard detected. Their answers are neither in cluster.yaml nor saved. */
import type { Answers } from "./answers.ts";
import type { KeyRouter } from "./key-router.ts";
import { choose, type PromptResult, promptSecret } from "./prompts.ts";
import type { Choice, Question } from "./questions.ts";
import type { QuestionHeader, Screen } from "./screen.ts";
import type { WizardTranslator } from "./texts.ts";

export interface SubPromptQuestion extends Pick<QuestionHeader, "commands"> {
  readonly message: string;
  readonly choices: readonly Choice[];
  /** Lines above the question that explain it. */
  readonly notes?: readonly string[];
  /** Additional text that the `?` key shows. */
  readonly help?: string;
}

/** The heading of the parent question. */
export interface Heading {
  readonly title: string;
  readonly answered: readonly Question[];
}

export class SubPrompt {
  readonly #keys: KeyRouter;
  readonly #screen: Screen;
  readonly #t: WizardTranslator;
  /** Returns the current heading and answers. */
  readonly #above: () => Heading & { readonly answers: Answers };

  constructor(
    keys: KeyRouter,
    screen: Screen,
    t: WizardTranslator,
    above: () => Heading & { readonly answers: Answers },
  ) {
    this.#keys = keys;
    this.#screen = screen;
    this.#t = t;
    this.#above = above;
  }

  /** Returns the selected choice, or null if the user goes back or interrupts. The first choice is the default. */
  async choose({ message, choices, notes = [], commands = [], help }: SubPromptQuestion): Promise<string | null> {
    let shownNotes = notes;
    let current = choices[0]?.text ?? "";
    return this.#ask(
      () => ({ notes: shownNotes, commands }),
      () =>
        choose(this.#keys, this.#screen.getPromptStyle(), {
          message,
          choices,
          current,
          tip: this.#t("keysChoice"),
          onPoint: (text) => {
            current = text;
          },
        }),
      () => {
        if (help !== undefined) shownNotes = [...notes, help];
      },
    );
  }

  /** Returns null for empty input. `fault` is the error from the previous attempt. */
  async askSecret(message: string, fault: string | null): Promise<string | null> {
    const tip = this.#t("keysSecret");
    const text = await this.#ask(
      () => ({ fault }),
      () => promptSecret(this.#keys, this.#screen.getPromptStyle(), { message, tip }),
      () => {},
    );
    return text === "" ? null : text;
  }

  /** Shows a progress message. */
  showStatus(text: string): void {
    this.#draw({ notes: [text] });
  }

  async #ask(
    getHeader: () => Partial<QuestionHeader>,
    ask: () => Promise<PromptResult>,
    onHelp: () => void,
  ): Promise<string | null> {
    for (;;) {
      this.#draw(getHeader());
      const prompted = await ask();
      if (prompted.kind === "answer") return prompted.text;
      if (prompted.kind === "back" || prompted.kind === "interrupted") return null;
      if (prompted.kind === "help") onHelp();
    }
  }

  #draw(header: Partial<QuestionHeader>): void {
    const { answers, ...heading } = this.#above();
    this.#screen.showQuestion(answers, null, { ...heading, notes: [], warnings: [], fault: null, ...header });
  }
}
