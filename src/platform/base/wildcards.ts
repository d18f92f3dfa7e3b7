/** Matches names against patterns in which `*` stands for any text, and `?` for one character. */

export function wildcardsToRegExp(pattern: string, flags = ""): RegExp {
  const source = RegExp.escape(pattern).replaceAll(/\\./g, (escaped) => wildcards[escaped] ?? escaped);
  return new RegExp(`^${source}$`, `s${flags}`);
}

const wildcards: Readonly<Record<string, string>> = { "\\*": ".*", "\\?": "." };
