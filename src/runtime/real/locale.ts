/**
 * Replaces a locale in which child programs could not open the user's files. SSH clients often send a locale that the
 * server lacks. Java then falls back to ASCII, and finds no file below a home folder with a Chinese name.
 */
import { spawnSync } from "node:child_process";
import { detectLanguage } from "../../platform/i18n/language.ts";
import { getLabHome, platform } from "./platform.ts";

const timeoutMs = 5000;

/**
 * Sets LC_ALL to an installed UTF-8 locale, if the current one is missing or has only ASCII while storm-lab's folder or
 * the working folder has other characters. The language of storm-lab's messages stays the same. Linux only.
 */
export function repairLocale(): void {
  const { env } = process;
  if (platform !== "linux" || !/\P{ASCII}/u.test(`${getLabHome()}${env.PWD}`)) return;
  const run = (option: string) => spawnSync("locale", [option], { encoding: "utf8", timeout: timeoutMs });
  const { error, stdout, stderr } = run("charmap");
  if (error !== undefined || (stderr === "" && !stdout.startsWith("ANSI_X3.4"))) return;
  const installed = run("-a").stdout.match(/^\S+\.utf-?8$/gim) ?? [];
  const locale = installed.find((name) => /^(C|en_US)\./.test(name)) ?? installed[0];
  if (locale === undefined) return;
  env.STORM_LAB_LANG ||= detectLanguage(undefined, env);
  env.LC_ALL = locale;
}
