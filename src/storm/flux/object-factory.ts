/**
 * Creates objects from their definitions, as Flux does. Source: Storm's FluxBuilder (buildObject, applyProperties and
 * others), 2.8.
 */
import { findNearest, requireSync, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { parseModuleClass } from "./class-names.ts";
import type { BeanDef, ObjectDef } from "./definition.ts";
import { fluxClassError, fluxFileError } from "./flux-errors.ts";
import { type AnyClass, checkCall, javaClasses, javaClassNames } from "./java-classes.ts";
import type { SourceLocations } from "./source-locations.ts";

/** The exports of the modules that a definition refers to, keyed by the path in the definition. */
export type ModulesExports = ReadonlyMap<string, Readonly<Record<string, unknown>>>;

type Members = Record<string, unknown>;

export class ObjectFactory {
  readonly #modules: ModulesExports;
  readonly #locations: SourceLocations;
  readonly #components = new Map<string, unknown>();
  #declared: readonly BeanDef[] = [];

  constructor(modules: ModulesExports, locations: SourceLocations) {
    this.#modules = modules;
    this.#locations = locations;
  }

  /** Creates the components in their order. Later definitions can refer to them. */
  makeComponents(defs: readonly BeanDef[]): void {
    this.#declared = defs;
    for (const def of defs) this.#components.set(def.id, this.make(def));
  }

  /** Throws SL-FLUX-CLASS and SL-FLUX-FILE. Errors from user code propagate. */
  make(def: ObjectDef): unknown {
    const made = this.#construct(def, this.resolveClass(def)) as Members;
    for (const property of def.properties ?? []) {
      const { name, value, ref } = property;
      this.#setProperty(made, name, ref === undefined ? value : this.#getComponent(ref, property, "ref"), property);
    }
    for (const method of def.configMethods ?? []) this.#call(made, def.className, method.name, method.args, method);
    return made;
  }

  /** Throws SL-FLUX-CLASS. */
  resolveClass(def: ObjectDef): AnyClass {
    const { className } = def;
    const location = this.#locations.get(def, "className");
    const found = parseModuleClass(className);
    if (found === null) {
      const known = javaClasses.get(className);
      if (known === undefined) throw unknownJavaClassError(location, className);
      return known.type;
    }
    const exports = this.#modules.get(found.file) ?? {};
    const exported = exports[found.exportName ?? "default"];
    if (typeof exported === "function") return exported as AnyClass;
    throw noSuchExportError(location, className, exports);
  }

  #construct(def: ObjectDef, type: AnyClass): unknown {
    const { className, constructorArgs = [], factory, factoryArgs } = def;
    if (constructorArgs.length === 0 && factory !== undefined)
      return this.#call(type as unknown as Members, className, factory, factoryArgs, def, "factory");
    const args = this.#resolveArgs(constructorArgs);
    checkCall(className, "new", args, this.#locations.get(def, "constructorArgs"));
    return new type(...(args as never[]));
  }

  #call(
    on: Members,
    className: string,
    name: string,
    args: readonly unknown[] = [],
    part: object,
    key = "name",
  ): unknown {
    const location = this.#locations.get(part, key);
    const method = on[name];
    if (typeof method !== "function")
      throw noSuchMemberError(location, className, { en: `method ${name}`, zh: `方法 ${name}` });
    const resolved = this.#resolveArgs(args);
    checkCall(className, name, resolved, location);
    return requireSync(method.apply(on, resolved) as unknown, `${className}.${name}`);
  }

  #setProperty(on: Members, name: string, value: unknown, part: object): void {
    const setter = on[`set${name.charAt(0).toUpperCase()}${name.slice(1)}`];
    if (typeof setter === "function") setter.call(on, value);
    else if (name in on) on[name] = value;
    else
      throw noSuchMemberError(this.#locations.get(part, "name"), on.constructor?.name ?? "", {
        en: name,
        zh: `属性 ${name}`,
      });
  }

  #resolveArgs(args: readonly unknown[]): readonly unknown[] {
    return args.map((arg, index) => {
      const [key, value] = getOnlyEntry(arg);
      if (key === "ref") return this.#getComponent(String(value), args, index);
      if (key === "reflist" && Array.isArray(value))
        return value.map((id) => this.#getComponent(String(id), args, index));
      return arg;
    });
  }

  #getComponent(id: string, part: object, key: string | number): unknown {
    if (this.#components.has(id)) return this.#components.get(id);
    const later = this.#declared.find((def) => def.id === id);
    if (later !== undefined) throw createdLaterError(this.#locations.get(part, key), id, this.#locations.get(later));
    const known = [...this.#components.keys()].join(", ");
    const what = {
      en: `component "${id}" is not defined before this reference`,
      zh: `component“${id}”在此引用之前未定义`,
    };
    const why =
      known === ""
        ? {
            en: 'a reference must point to an entry under "components:", but none has been defined yet',
            zh: "引用必须指向 components: 下的条目，但目前尚未定义任何条目",
          }
        : { en: `components defined so far: ${known}`, zh: `已定义的 component：${known}` };
    const hint = {
      en: `correct the name, or declare "- id: ${id}" with its className under "components:"`,
      zh: `请更正名称，或在 components: 下声明“- id: ${id}”及其 className`,
    };
    throw fluxFileError([{ location: this.#locations.get(part, key), what, why }], hint);
  }
}

function createdLaterError(location: string, id: string, declaredAt: string): Error {
  const what = {
    en: `component "${id}" at ${declaredAt} is not created until after this reference`,
    zh: `${declaredAt} 处的 component“${id}”在此引用之后才创建`,
  };
  const why = {
    en: "as in Flux, components are created from top to bottom, and those from included files are created last",
    zh: "和 Flux 一样，component 从上到下创建，被包含文件里的排在最后",
  };
  return fluxFileError([{ location, what, why }], {
    en: `move "${id}" into the same file as the component that refers to it, and place it above that component`,
    zh: `请将“${id}”移到引用它的 component 之前，并放在同一个文件中`,
  });
}

/** Returns the only key and value of an object such as `{ ref: ID }`. */
function getOnlyEntry(value: unknown): readonly [string, unknown] | readonly [] {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return [];
  const [entry, ...others] = Object.entries(value);
  return entry === undefined || others.length > 0 ? [] : entry;
}

const otherClass: Text = {
  en:
    "for a TypeScript class, use `className: ./bolts.ts#MyBolt`; for Java classes, package them in a jar with " +
    "flux-core and run: storm-lab submit APP.jar org.apache.storm.flux.Flux FILE.yaml",
  zh:
    "TypeScript 类请写成 `className: ./bolts.ts#MyBolt`；Java 类请与 flux-core 一起打包成 jar，然后运行：storm-lab submit APP.jar " +
    "org.apache.storm.flux.Flux FILE.yaml",
};

function unknownJavaClassError(location: string, className: string): Error {
  const near = findNearest(className, javaClassNames, 3);
  const shortNames = javaClassNames.map((name) => name.slice(name.lastIndexOf(".") + 1)).join(", ");
  const what = { en: `class ${className} not found`, zh: `未找到类 ${className}` };
  if (near !== null)
    return fluxClassError(
      { location, what, why: { en: "the name is probably misspelt", zh: "类名可能有拼写错误" } },
      verbatim(`className: ${near}`),
    );
  const why = {
    en: `storm-lab does not run Java classes in a YAML topology; the supported built-in Storm classes are ${shortNames}`,
    zh: `storm-lab 的 YAML topology 不支持 Java 类；可用的 Storm 内置类有 ${shortNames}`,
  };
  return fluxClassError({ location, what, why }, otherClass);
}

function noSuchExportError(location: string, className: string, exports: Readonly<Record<string, unknown>>): Error {
  const classes = Object.keys(exports).filter((name) => typeof exports[name] === "function");
  const file = parseModuleClass(className)?.file ?? className;
  const example = classes.find((name) => name !== "default") ?? "MyBolt";
  return fluxClassError(
    {
      location,
      what: { en: `${className} is not a class`, zh: `${className} 不是类` },
      why: {
        en: `${file} exports ${classes.join(", ") || "no class"}`,
        zh: `${file} 导出的类：${classes.join("、") || "无"}`,
      },
    },
    verbatim(`className: ${file}#${example}`),
  );
}

function noSuchMemberError(location: string, className: string, member: Text): Error {
  return fluxClassError(
    {
      location,
      what: { en: `${className} has no ${member.en}`, zh: `${className} 没有${member.zh}` },
      why: {
        en: "a property needs a setter (set…) or a member that the constructor creates; a config method must be a method of the class",
        zh: "property 必须有对应的 set… 方法或由构造函数创建的成员；config method 必须是该类的方法",
      },
    },
    { en: "correct the name, or add the member to the class", zh: "请更正名称，或在类中添加该成员" },
  );
}
