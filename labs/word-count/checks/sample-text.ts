/** Reads the student's sample.txt, so that the checks know the counts independently of the topology. */
import { decodeText, type FolderCheckContext } from "storm-lab/lab";

export interface SampleText {
  readonly lines: readonly string[];
  readonly words: readonly string[];
}

export async function readSampleText({ runtime: { fs }, folder }: FolderCheckContext): Promise<SampleText> {
  const inJava = `${folder}/src/main/resources/sample.txt`;
  const path = (await fs.stat(inJava)) === null ? `${folder}/sample.txt` : inJava;
  const content = decodeText(await fs.readFile(path), path);
  return { lines: content.match(/[^\r\n]+/g) ?? [], words: content.match(/[^ \r\n]+/g) ?? [] };
}
