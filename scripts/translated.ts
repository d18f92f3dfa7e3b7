/** `npm run translated -- PAGE.zh.md…` records that these translations are up to date with their originals. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { getOriginalPath, recordDigest } from "./docs/translations.ts";

const paths = process.argv.slice(2);
const isTranslation = (path: string) =>
  path.endsWith(".zh.md") && existsSync(path) && existsSync(getOriginalPath(path));

if (paths.length > 0 && paths.every(isTranslation)) {
  for (const path of paths)
    writeFileSync(path, recordDigest(readFileSync(path, "utf8"), readFileSync(getOriginalPath(path), "utf8")));
} else {
  process.stderr.write(
    "Name the translations that you have updated, such as: npm run translated -- docs/cluster.zh.md\n",
  );
  process.exitCode = 2;
}
