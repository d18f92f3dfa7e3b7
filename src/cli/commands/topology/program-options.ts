/**
 * The options that `local`, `dev`, `submit` and `check` share. Each command supports or explicitly rejects every option
 * (docs/design/java.md).
 */
import { resolve } from "../../../platform/base/paths.ts";
import type { CommandSpec, OptionSpec } from "../../command.ts";
import type { OptionValues } from "../../define-command.ts";
import { fetchJdkOption } from "../shared/fetch-jdk-option.ts";
import { integer } from "../shared/option-values.ts";
import {
  allowHostOption,
  listRequestWords,
  parseServiceRequest,
  type ServiceRequest,
} from "../shared/service-options.ts";
import { fluxOptions } from "./flux-options.ts";
import { type ArtifactsOptions, jarOptions, parseArtifactsOptions } from "./jar-options.ts";
import { rejectUnsupportedOptions } from "./language-options.ts";

/** The maximum worker count. It is limited because a local TypeScript run starts a process for each worker. */
export const workersMax = 64;

export const workersOption = {
  flags: "-w, --workers <count>",
  type: integer(1, workersMax),
  summary: {
    en: "number of workers; without a cluster, TypeScript defaults to 1, and Java workers share one process",
    zh: "worker 的数量；不使用集群时，TypeScript 默认是 1 个，Java 的 worker 都在一个进程里",
  },
} as const satisfies OptionSpec;

export const mainInWorkerOption = {
  flags: "--main-in-worker",
  javaOnly: true,
  summary: {
    en: "rerun a Java program's main in each worker at startup, to set up its Spring context and static fields; any writes are repeated",
    zh: "每次 worker 启动时都再运行一次 Java 程序的 main，以得到它的 Spring 容器和静态字段；main 里的写入也会重做",
  },
} as const satisfies OptionSpec;

/** The shared options, except `--with` and `--sql`, which each command declares with its own help text. */
export const programOptions = [
  {
    flags: "-c, --conf <key=value>",
    summary: {
      en: "override a topology or storm.yaml setting with a JSON or string value (repeatable)",
      zh: "覆盖 topology 或 storm.yaml 的一个配置项，值可以是 JSON 或字符串；可以多次使用",
    },
    repeatable: true,
  },
  allowHostOption,
  ...jarOptions,
  fetchJdkOption,
  ...fluxOptions,
] as const satisfies readonly OptionSpec[];

type ProgramValues = OptionValues<(typeof programOptions)[number]> & {
  readonly sql: readonly string[];
  readonly with?: readonly (readonly string[])[];
  readonly workers?: number | undefined;
  readonly mainInWorker?: boolean;
};

/** The parsed values of `programOptions`. */
export interface ProgramSettings {
  /** The values of `--conf` and `--workers`, each `KEY=VALUE`. */
  readonly overrides: readonly string[];
  readonly request: ServiceRequest;
  readonly runsMainInWorker: boolean;
  readonly libraries: ArtifactsOptions & {
    /** Absolute paths. */
    readonly jars: readonly string[];
    readonly stormHome: string | undefined;
  };
  /** The command-line arguments that reproduce `overrides` and `libraries`. */
  readonly words: readonly string[];
}

/**
 * Parses the shared options. Throws SL-COMMAND-VALUE for an invalid value, or for any option of `command` that does not
 * apply to `file`.
 */
export function readProgramSettings(
  command: CommandSpec,
  input: { readonly options: ProgramValues },
  file: string,
  isJava: boolean,
): ProgramSettings {
  const { options } = input;
  rejectUnsupportedOptions(command, options, file, isJava);
  const { conf, workers, jars = [], mainInWorker = false } = options;
  const libraryWords = listWords({
    "--jars": options.jars?.join(","),
    "--artifacts": options.artifacts,
    "--artifactRepositories": options.artifactRepositories,
    "--storm-home": options.stormHome,
  });
  return {
    overrides: [...conf, ...(workers === undefined ? [] : [`topology.workers=${workers}`])],
    request: parseServiceRequest(input),
    runsMainInWorker: mainInWorker,
    libraries: {
      ...parseArtifactsOptions(options),
      jars: jars.map((path) => resolve(path)),
      stormHome: options.stormHome ?? process.env.STORM_HOME,
    },
    words: [...conf.flatMap((each) => ["--conf", each]), ...listWords({ "--workers": workers }), ...libraryWords],
  };
}

/** Returns the arguments that reproduce these settings, for a command in a hint. */
export function listSettingWords({ request, words }: Pick<ProgramSettings, "request" | "words">): string[] {
  return [...listRequestWords(request), ...words];
}

function listWords(values: Readonly<Record<string, string | number | undefined>>): string[] {
  return Object.entries(values).flatMap(([flag, value]) => (value === undefined ? [] : [flag, `${value}`]));
}
