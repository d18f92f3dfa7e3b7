/** Reads topologies in YAML, like Storm's Flux. */
export { buildTopology } from "./build-topology.ts";
export { resolveModules } from "./modules.ts";
export { readFlux } from "./read-flux.ts";
export { formatResolvedYaml } from "./resolved-yaml.ts";
