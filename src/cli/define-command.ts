/**
 * Infers the types of a command's arguments and options from their declaration. `parse-input.ts` produces values of
 * these types.
 */
import type { ArgumentSpec, CommandContext, CommandSpec, OptionSpec, ValueType } from "./command.ts";

/** The input of a command's `run`. `Arg` and `Option` are unions of declarations. */
export interface Input<Arg, Option> {
  /** The argument values, keyed by name without the brackets. */
  readonly args: { readonly [A in Arg as ArgumentName<A>]: ArgumentValue<A> };
  /** The option values, keyed by the long flag in camel case. */
  readonly options: OptionValues<Option>;
  readonly rest: readonly string[];
}

export type OptionValues<Option> = { readonly [O in Option as OptionName<O>]: OptionValue<O> };

/** The input of any command that has these options. For functions that commands share. */
export interface OptionsInput<Option> {
  readonly options: OptionValues<Option>;
}

/** The input of a command, as in `CommandInput<typeof upCommand>`. */
export type CommandInput<C> = C extends Command<string, infer I, unknown> ? I : never;

/** The input of a subcommand, as in `SubcommandInput<typeof classCommand, "serve">`. */
export type SubcommandInput<C, Name extends string> =
  C extends Command<string, unknown, infer Sub> ? CommandInput<Extract<Sub, { readonly name: Name }>> : never;

export interface Command<Name extends string, I, Sub = never> extends CommandSpec {
  readonly name: Name;
  /** Exists only for type inference, and is never set at run time. */
  readonly types?: { readonly input: I; readonly subcommand: Sub };
}

interface Declaration<Name, Arg, Option, Sub>
  extends Omit<CommandSpec, "name" | "args" | "options" | "subcommands" | "run"> {
  readonly name: Name;
  readonly args?: readonly Arg[];
  readonly options?: readonly Option[];
  readonly subcommands?: readonly Sub[];
  readonly run?: Run<NoInfer<Input<Arg, Option>>>;
}

type Run<I> = (context: CommandContext, input: I) => Promise<number | undefined> | Promise<void>;
type LoadRun<I> = () => Promise<Run<I>>;
type SubcommandName<C> = C extends Command<string, unknown, infer Sub extends CommandSpec> ? Sub["name"] : never;

/**
 * Declares a command whose `run` gets typed values. If the implementation is in another file and takes a `CommandInput`
 * of this command, omit `run` and connect the two in `lazy-commands.ts`.
 */
export function defineCommand<
  const Name extends string,
  const Arg extends ArgumentSpec = never,
  const Option extends OptionSpec = never,
  Sub extends CommandSpec = never,
>(declaration: Declaration<Name, Arg, Option, Sub>): NoInfer<Command<Name, Input<Arg, Option>, Sub>> {
  // The cast is safe because the parser builds the input from the same declaration.
  return declaration as unknown as CommandSpec & { readonly name: Name };
}

/** Returns the command with a `run` that loads its implementation and calls it. */
export function withRun<C extends CommandSpec>(command: C, load: LoadRun<CommandInput<C>>): C {
  const run: CommandSpec["run"] = async (context, input) =>
    (await (await load())(context, input as CommandInput<C>)) ?? undefined;
  return { ...command, run };
}

/** Applies `withRun` to each subcommand. A missing or unknown name is a type error. */
export function withSubcommandRuns<C extends CommandSpec>(
  command: C,
  loaders: { readonly [Name in SubcommandName<C>]: LoadRun<SubcommandInput<C, Name>> },
): C {
  const byName = loaders as Readonly<Record<string, LoadRun<unknown>>>;
  return {
    ...command,
    subcommands: command.subcommands?.map((sub) => withRun(sub, byName[sub.name] as LoadRun<unknown>)),
  };
}

type Value<Spec> = Spec extends { readonly type: ValueType<infer T> }
  ? T
  : Spec extends { readonly choices: readonly (infer Choice)[] }
    ? Choice
    : string;

type ArgumentName<A> = A extends { readonly name: `${"<" | "["}${infer Name}${">" | "]"}` }
  ? Name extends `${infer List}...`
    ? List
    : Name
  : never;

type ArgumentValue<A> = A extends { readonly name: `${string}...${string}` }
  ? readonly Value<A>[]
  : A extends { readonly name: `<${string}` }
    ? Value<A>
    : Value<A> | undefined;

type OptionName<O> = O extends { readonly passedOn: true }
  ? never
  : O extends { readonly flags: `${string}--${infer Long}` }
    ? CamelCase<Long extends `${infer Name} ${string}` ? Name : Long extends `no-${infer Name}` ? Name : Long>
    : never;

type OptionValue<O> = O extends { readonly flags: `${string}${"<" | "["}${string}` }
  ? O extends { readonly repeatable: true }
    ? readonly Value<O>[]
    : O extends { readonly default: string | number }
      ? Value<O>
      : Value<O> | undefined
  : boolean;

type CamelCase<Name> = Name extends `${infer Head}-${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : Name & string;
