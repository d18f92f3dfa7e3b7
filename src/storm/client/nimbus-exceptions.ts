/**
 * Localizes a nimbus exception, based on its type and the call's arguments. Nimbus sends only Storm's English text,
 * which remains in `error.value.msg`. Pure.
 */
import {
  AlreadyAliveException,
  AuthorizationException,
  IllegalStateException,
  InvalidTopologyException,
  KeyAlreadyExistsException,
  KeyNotFoundException,
  NotAliveException,
} from "../../platform/wire/thrift/index.ts";

/** The arguments of nimbus methods that identify a topology or a blob. */
export interface NamingArguments {
  readonly name?: string;
  readonly id?: string;
  readonly key?: string;
}

/** Errors other than nimbus exceptions are returned unchanged. */
export function translateException(error: unknown, method: string, args: NamingArguments = {}): unknown {
  const { key } = args;
  if (key !== undefined && KeyNotFoundException.is(error))
    return KeyNotFoundException.error(error.value, {
      what: { en: `there is no blob "${key}"`, zh: `没有 blob "${key}"` },
    });
  if (key !== undefined && KeyAlreadyExistsException.is(error))
    return KeyAlreadyExistsException.error(error.value, {
      what: { en: `the blob "${key}" already exists`, zh: `blob "${key}" 已经存在` },
    });
  // The `id` argument is a topology id, except in `getSupervisorPageInfo`, where it is a supervisor id.
  const topology = method === "getSupervisorPageInfo" ? undefined : (args.name ?? args.id);
  if (topology !== undefined && NotAliveException.is(error))
    return NotAliveException.error(error.value, {
      what: { en: error.message, zh: `topology "${topology}" 没有在运行` },
    });
  // These exceptions carry details in their English text, so the Chinese message quotes that text.
  const sentences = [
    [AlreadyAliveException, `已经有一个名叫 "${topology}" 的 topology`],
    [InvalidTopologyException, `nimbus 不接受 topology "${topology}" 的这些设置`],
    [AuthorizationException, "你没有权限这样做"],
    [IllegalStateException, "现在不能这样做"],
    [NotAliveException, "nimbus 找不到你要的东西"],
  ] as const;
  for (const [type, sentence] of sentences)
    if (type.is(error))
      return type.error(error.value, {
        what: { en: error.message, zh: `${sentence}（nimbus 的原话：${error.message}）` },
      });
  return error;
}
