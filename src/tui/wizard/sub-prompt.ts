/** Asks follow-up questions about what the wizard detected. Their answers are neither in cluster.yaml nor saved. */
import type { Answers } from "./answers.ts";
import type { KeyRouter } from "./key-router.ts";
import { choose, type PromptResult, promptSecret } from "./prompts.ts";
import type { Choice, Question } from "./questions.ts";
import type { Screen } from "./screen.ts";
import type { WizardTranslator } from "./texts.ts";

export interface SubPromptQuestion {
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
  async choose({ message, choices, notes = [], help }: SubPromptQuestion): Promise<string | null> {
    let shownNotes = notes;
    let current = choices[0]?.text ?? "";
    return this.#ask(
      () => shownNotes,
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
      () => [],
      () => promptSecret(this.#keys, this.#screen.getPromptStyle(), { message, tip }),
      () => {},
      fault,
    );
    return text === "" ? null : text;
  }

  /** Shows a progress message. */
  showStatus(text: string): void {
    this.#draw([text]);
  }

  async #ask(
    notes: () => readonly string[],
    ask: () => Promise<PromptResult>,
    onHelp: () => void,
    fault: string | null = null,
  ): Promise<string | null> {
    for (;;) {
      this.#draw(notes(), fault);
      const prompted = await ask();
      if (prompted.kind === "answer") return prompted.text;
      if (prompted.kind === "back" || prompted.kind === "interrupted") return null;
      if (prompted.kind === "help") onHelp();
    }
  }

  #draw(notes: readonly string[], fault: string | null = null): void {
    const { answers, ...heading } = this.#above();
    this.#screen.showQuestion(answers, null, { ...heading, notes, warnings: [], fault });
  }
}
