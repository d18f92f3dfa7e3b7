/**
 * Says how the build uses each package. The first install, NOTICE and the tidy tests read this table. Any other package
 * of package.json is a development tool. Plain JavaScript for any Node.
 */
export const packageRoles = {
  /** Bundled into dist/: in the program, the web page or the playground. */
  bundled: `@dagrejs/dagre @platformatic/kafka @rgrove/parse-xml blessed buffer chart.js commander cross-spawn csv-parse
    dockerode eventsource-parser fflate get-east-asian-width github-slugger http-parser-js inquirer
    ioredis jschardet marked minisearch msgpackr mvn-artifact-url mysql2 node-zookeeper-client path-browserify preact
    read-excel-file snappyjs ssh2 sugar-high tar unbzip2-stream uqr yaml zeromq zod`.split(/\s+/),
  /** Imported by the sources, but replaced with a result that the build computes. */
  replaced: ["@conda-org/rattler"],
  /** Installed for one system, as Node is. Only Windows and Linux load them. */
  system: ["koffi"],
  /** Run or read by the build. */
  build: "@types/node @types/ssh2 @types/unbzip2-stream es-module-lexer esbuild resedit typescript-7".split(" "),
};
