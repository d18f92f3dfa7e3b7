/** Draws the figures of docs/book, in both languages. The captions are in the pages. */
import { languages } from "../../../src/platform/i18n/index.ts";
import { runFigures } from "./runs.ts";
import { addDarkColours } from "./shapes.ts";
import { stormFigures } from "./storm.ts";
import { zooKeeperFigures } from "./zookeeper.ts";

/** Returns the generated content of each figure, keyed by repository path. */
export async function renderBookFigures(): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  const figures: typeof runFigures = { ...stormFigures, ...zooKeeperFigures, ...runFigures };
  for (const [name, draw] of Object.entries(figures)) {
    for (const language of languages) {
      const svg = await draw((en, zh) => ({ en, zh })[language], language);
      files.set(`docs/book/figures/${name}${language === "en" ? "" : ".zh"}.svg`, addDarkColours(svg));
    }
  }
  return files;
}
