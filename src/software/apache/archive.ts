/**
 * Fetches and unpacks Apache's own archives, and verifies their published checksums and signatures. Source: "How do I
 * verify a downloaded release" of the Apache Software Foundation: a file `.sha512`, a signature `.asc`, and the
 * project's keys in `KEYS`.
 */

import { defineError, exitCodes, verbatim } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { downloadFiles } from "../download/download-files.ts";
import { downloadError } from "../download/errors.ts";
import { computeChecksum } from "../local-file.ts";
import { runTool } from "../tool.ts";
import { type ApacheSoftware, formatSoftwareTitle } from "./software.ts";

/**
 * Unpacks into the new folder `into`. An archive from a URL must have a checksum beside it.
 * A signature is checked if there is one. Throws SL-APACHE-ARCHIVE and SL-DOWNLOAD.
 */
export async function unpackArchive(runtime: Runtime, software: ApacheSoftware, into: string): Promise<void> {
  const { fs } = runtime;
  const isRemote = /^https?:\/\//.test(software.source);
  const beside = `${into}/.beside`;
  await fs.makeDirectory(beside);
  /** Downloads or locates a file. Returns its local path, or null if it does not exist. */
  const get = async (location: string, name: string): Promise<string | null> => {
    if (!isRemote) return (await fs.stat(location))?.kind === "file" ? location : null;
    const file = `${beside}/${name}`;
    try {
      await downloadFiles(runtime, [{ url: location, path: file }]);
      return file;
    } catch (error) {
      if (downloadError.is(error) && notFoundStatuses.includes(error.details.httpStatus ?? "")) return null;
      throw error;
    }
  };
  const archive = await get(software.source, "archive.tar.gz");
  if (archive === null) throw archiveError(software, { en: "the file does not exist", zh: "文件不存在" });
  const published = software.source.replace(...checksumServers);
  const checksum = await get(`${published}.sha512`, "sha512");
  if (checksum !== null) await checkSum(runtime, software, archive, checksum);
  else if (isRemote)
    throw archiveError(software, { en: "its .sha512 checksum file is missing", zh: "缺少 .sha512 校验和文件" });
  const signature = await get(`${published}.asc`, "asc");
  if (signature !== null) {
    // A project's keys are in the folder above its releases.
    const folder = dirname(published);
    const keys = (await get(`${folder}/KEYS`, "KEYS")) ?? (await get(`${dirname(folder)}/KEYS`, "KEYS"));
    await checkSignature(runtime, software, { archive, signature, keys, work: beside });
  }
  const run = await runTool(runtime, "tar", ["-xzf", archive, "-C", into, "--strip-components=1"]);
  if (run?.code !== 0)
    throw archiveError(software, { en: `tar failed: ${run?.output}`, zh: `tar 报错：${run?.output}` });
  if ((await fs.stat(`${into}/lib`)) === null)
    throw archiveError(software, { en: "it does not contain a lib folder", zh: "其中没有 lib 文件夹" });
  await fs.remove(beside);
}

/**
 * The download page leads to mirrors, which have only the archives.
 * The checksums and signatures are on Apache's own server.
 */
const checksumServers = ["//dlcdn.apache.org/", "//downloads.apache.org/"] as const;

/** A server that allows no listing, such as S3, returns 403 for a missing file. */
const notFoundStatuses = ["403", "404", "410"];

/** Verifies the archive. A .sha512 file has the digest either before the file name, or in groups after it. */
async function checkSum(runtime: Runtime, software: ApacheSoftware, archive: string, file: string): Promise<void> {
  const text = Buffer.from(await runtime.fs.readFile(file)).toString("latin1");
  const expected = /[0-9a-f]{128}/i.exec(text.replaceAll(/\s/g, ""))?.[0]?.toLowerCase();
  if (expected !== (await computeChecksum(runtime, archive, "sha512")))
    throw archiveError(software, {
      en: "its checksum does not match the .sha512 file",
      zh: "校验和与 .sha512 文件不匹配",
    });
}

interface SignedArchive {
  readonly archive: string;
  readonly signature: string;
  readonly keys: string | null;
  readonly work: string;
}

async function checkSignature(
  runtime: Runtime,
  software: ApacheSoftware,
  { archive, signature, keys, work }: SignedArchive,
): Promise<void> {
  if (keys === null)
    throw archiveError(software, {
      en: "it is signed, but the KEYS file is missing",
      zh: "压缩包带有签名，但缺少 KEYS 文件",
    });
  const home = `${work}/keys`;
  await runTool(runtime, "mkdir", ["-m", "700", home]);
  const gpgArgs = ["--batch", "--homedir", home];
  const imported = await runTool(runtime, "gpg", [...gpgArgs, "--import", keys]);
  if (imported === null)
    throw archiveError(
      software,
      {
        en: "it is signed, but gpg is not installed to verify the signature",
        zh: "压缩包带有签名，但本机未安装 gpg，无法验证",
      },
      verbatim("sudo apt install gnupg"),
    );
  const verified = await runTool(runtime, "gpg", [...gpgArgs, "--verify", signature, archive]);
  if (verified?.code !== 0)
    throw archiveError(software, {
      en: "no key in KEYS matches its signature",
      zh: "签名与 KEYS 中的所有密钥均不匹配",
    });
}

const archiveError = defineError({
  code: "SL-APACHE-ARCHIVE",
  meaning: {
    en: "The Apache archive specified in cluster.yaml is missing, is incomplete, or does not match its checksum or signature.",
    zh: "cluster.yaml 指定的 Apache 压缩包不存在、不完整，或与校验和、签名不匹配。",
  },
  hint: {
    en: "Download it again from the Apache download page, along with its .sha512 and .asc files.",
    zh: "从 Apache 的下载页重新下载压缩包，以及它的 .sha512 和 .asc。",
  },
  exitCode: exitCodes.preflight,
  describe: (software: ApacheSoftware, why: Text, hint?: Text) => {
    const title = formatSoftwareTitle(software);
    return {
      what: { en: `${title} cannot be unpacked`, zh: `无法解压 ${title}` },
      why,
      hint: hint ?? {
        en: "check the path or URL, or download the archive again from Apache and put its .sha512, .asc and KEYS files next to it",
        zh: "请检查路径或 URL，或从 Apache 下载页重新获取压缩包，并将 .sha512、.asc 和 KEYS 文件放在同一文件夹中",
      },
    };
  },
});
