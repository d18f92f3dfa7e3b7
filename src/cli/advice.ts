/** Makes the commands in storm-lab's own texts work as printed, where the executable is not on the PATH. */
import { must } from "../platform/base/index.ts";
import { type Catalogue, fillStoredText, type Language, type Translator } from "../platform/i18n/index.ts";
import { isSingleFile } from "../runtime/index.ts";
import { getShellCommand } from "./shell.ts";

/** The commands that texts advise. They tell `storm-lab up` from a sentence such as "storm-lab has found". */
const advised = `activate allow blobstore bundle check class clusters dashboard dev docs doctor down drpc explain fault
get-errors grade help init kafka kill lab list local logs migrate monitor new open path plot ps quickstart rebalance
remoteconfvalue restart results resume run savepoint scale simulate ssh start status stop submit up upgrade zk zookeeper`;
const commandStart = new RegExp(`(?<![\\w./\\\\-])storm-lab(?= (?:${advised.replaceAll(/\s/g, "|")})(?![\\w-]))`, "g");

/** Starts each command in `text` with `getProgram()`. Never pass the user's data, such as logs or results. */
export function adaptAdvice(text: string, getProgram = isSingleFile() ? getShellCommand : null): string {
  return getProgram === null ? text : text.replaceAll(commandStart, () => getProgram());
}

/** Like `createTranslator`, for texts that contain commands. The values that fill them are not changed. */
export function createAdviceTranslator<const Texts extends Catalogue>(
  texts: Texts,
  language: Language,
): Translator<Texts> {
  const translate = (key: string, values = {}) => {
    const { en, zh } = must(texts[key], key);
    return fillStoredText({ en: adaptAdvice(en), zh: adaptAdvice(zh) }, values)[language];
  };
  return Object.assign(translate, { language }) as Translator<Texts>;
}
