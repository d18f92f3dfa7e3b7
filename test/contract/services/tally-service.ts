/**
 * Defines a made-up service, Tally, whose server counts the lines that it gets. A process that preloads this file runs
 * storm-lab from its sources, with Tally in the list of definitions.
 */
import { registerHooks } from "node:module";
import { connect } from "node:net";
import { json } from "node:stream/consumers";
import { definitions } from "../../../src/services/definitions.ts";
import { serviceLoaders } from "../../../src/services/loaders.ts";
import type { Endpoint, ServiceDefinition, ServiceLoader } from "../../../src/services/service-definition.ts";
import { EntryCollector } from "../../../src/services/tables/index.ts";

const serverCode = `const counts = {};
require("node:net").createServer({ allowHalfOpen: true }, (socket) => {
  let text = "";
  socket.on("error", () => {}).on("data", (bytes) => (text += bytes)).on("end", () => {
    for (const line of text.split("\\n").filter(Boolean)) counts[line] = (counts[line] ?? 0) + 1;
    socket.end(JSON.stringify(counts));
  });
}).listen(Number(process.argv[1]), "127.0.0.1");`;

async function readCounts({ host, port }: Endpoint): Promise<[string, number][]> {
  return Object.entries((await json(connect(port, host).end())) as Record<string, number>);
}

const tally: ServiceDefinition = {
  title: "Tally",
  port: Number(process.env.TALLY_PORT),
  memoryMb: 40,
  contentUnit: { en: "word", zh: "单词" },
  clientClasses: /^org\.example\.tally\./,
};

const loader: ServiceLoader = {
  loadServer: async () => ({
    requireProgram: async () => process.execPath,
    prepare: async (_runtime, { port }) => ({ program: process.execPath, args: ["-e", serverCode, `${port}`] }),
    isServing: (_runtime, endpoint) =>
      readCounts(endpoint).then(
        () => true,
        () => false,
      ),
    listContents: async (_runtime, endpoint) => {
      const names = (await readCounts(endpoint)).map(([word]) => word);
      return { count: names.length, names };
    },
  }),
  loadResults: async () => async (_runtime, endpoint, query) => {
    const collector = new EntryCollector(query.limits);
    for (const [word, count] of await readCounts(endpoint)) collector.add(word, `${count}`);
    return { tables: [collector.finish("words (Tally)")], isTruncated: false };
  },
};

Object.assign(definitions, { tally });
Object.assign(serviceLoaders, { tally: loader });

registerHooks({
  resolve: (specifier, context, next) => next(specifier.replace(/dist\/cli\.js$/, "src/cli/main.ts"), context),
});
