/**
 * Fails a shared process if one of its files has thrown while it was loaded. Node drops that error once the file has
 * declared a test, and the file's other tests vanish. A second import throws the same error again.
 */
import { after } from "node:test";
import { pathToFileURL } from "node:url";

const files = process.argv.slice(1);

after(async () => {
  for (const file of files) await import(pathToFileURL(file).href);
});
