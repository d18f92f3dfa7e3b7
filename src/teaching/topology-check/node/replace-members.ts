/** Overrides some members of an object, while its other methods stay bound to the original. */

/** Returns a view of `object` that has these members in place of its own. */
export function replaceMembers<T extends object>(object: T, members: Partial<T>): T {
  return new Proxy(object, {
    get: (_, name) => {
      const member: unknown = Reflect.get(Object.hasOwn(members, name) ? members : object, name);
      return typeof member === "function" ? member.bind(object) : member;
    },
  });
}
