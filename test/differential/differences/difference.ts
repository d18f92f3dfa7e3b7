/** The form of a row in the table of allowed differences. docs/differences.md is generated from that table. */
import type { Language } from "../../../src/platform/i18n/index.ts";

type Sentences = Readonly<Record<Language, string>>;

export interface Difference {
  /** The id used in a suite's `allowed`. If no suite uses an id, that difference was observed by hand. */
  readonly id: string;
  /** What the program does. */
  readonly when: Sentences;
  readonly storm: Sentences;
  readonly stormLab: Sentences;
  readonly reason: Sentences;
  /** Whether Storm loses data or gives a wrong result here. docs/differences.md marks these rows. */
  readonly isTrap?: boolean;
}

export interface DifferenceGroup {
  readonly title: Sentences;
  readonly rows: readonly Difference[];
}
