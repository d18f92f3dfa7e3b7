/** Explains javac's errors about typos in the user's language. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import type { CompileError } from "./javac.ts";

export interface TypingMistake {
  readonly what: Text;
  /** The hint to show. By default, the user is told to correct the line. */
  readonly hint?: Text;
  /** Whether this is a syntax error, which causes javac's later errors. */
  readonly isOfSyntax: boolean;
}

/** Maps the punctuation of Chinese input methods to ASCII. Unicode normalization handles the other full-width forms. */
const keys: Readonly<Record<string, string>> = {
  "。": ".",
  "“": '"',
  "”": '"',
  "‘": "'",
  "’": "'",
  "【": "[",
  "】": "]",
  "《": "<",
  "》": ">",
};
const kinds: Readonly<Record<string, string>> = { class: "类", method: "方法", variable: "变量" };

/** Explains an error that a typo caused. Returns undefined for other errors. */
export function describeTypingMistake({ message, details }: CompileError): TypingMistake | undefined {
  const code = /^illegal character: '\\u([0-9a-f]{4})'/.exec(message)?.[1];
  if (code !== undefined) return describeCharacter(String.fromCharCode(Number.parseInt(code, 16)));
  const what = describeSyntax(message);
  if (what !== undefined) return { what, isOfSyntax: true };
  const [, kind = "", name] = /^ +symbol: +(class|method|variable) ([^\s(]+)/m.exec(details.join("\n")) ?? [];
  if (name === undefined) return undefined;
  return {
    what: { en: `cannot find ${kind} ${name}`, zh: `找不到${kinds[kind]} ${name}` },
    isOfSyntax: false,
  };
}

function describeCharacter(typed: string): TypingMistake | undefined {
  const meant = keys[typed] ?? typed.normalize("NFKC");
  if (!/^[ -~]$/.test(meant)) return undefined;
  const what =
    meant === " "
      ? {
          en: "this line contains a full-width or non-breaking space, but Java requires a regular space",
          zh: "该行含有全角空格或不换行空格，Java 只接受半角空格",
        }
      : {
          en: `this line contains a full-width ${typed} instead of ${meant}`,
          zh: `这一行的 ${typed} 是全角（中文）符号，应当写成半角的 ${meant}`,
        };
  const hint = {
    en: "switch your input method to English and retype the character",
    zh: "请将输入法切换到英文，然后重新输入该字符",
  };
  return { what, hint, isOfSyntax: true };
}

function describeSyntax(message: string): Text | undefined {
  const expected = /^'(.)'(?: or ',')? expected$/.exec(message)?.[1];
  if (expected !== undefined) return { en: `Java expected ${expected} on this line`, zh: `该行缺少 ${expected}` };
  if (message === "unclosed string literal")
    return { en: 'a string is missing its closing "', zh: '字符串缺少结尾的半角引号 "' };
  if (message.startsWith("reached end of file"))
    return { en: "reached the end of the file with an unclosed {", zh: "文件已经结束，但还有 { 没有对应的 }" };
  return undefined;
}
