/**
 * Gives a host without a fitting Java the JDK whose archive this machine keeps, usually from a bundle.
 * It is stored in storm-lab's home folder there, and removed with the last cluster.
 */
import { verbatim } from "../../src/platform/base/index.ts";
import {
  buildJavaProbeScript,
  chooseJdkArchive,
  getJdksFolder,
  hasNeededJava,
  javaMin,
  jdkUnpackError,
  listJdkArchives,
  parseJavaFacts,
  unpackJdkScript,
} from "../../src/tools/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { Action } from "../plan/actions.ts";
import type { Host, UploadOptions } from "../site/host.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

type JdkAction = Extract<Action, { readonly kind: "jdk" }>;

/** Without an archive, the host is not asked. Containers have this machine's Java in their image. */
export async function planJdk(
  { runtime, home }: ProvisionContext,
  host: Host,
  { spec, software }: ClusterLayout,
): Promise<JdkAction[]> {
  const archives = getTraits(spec).createsMachines ? [] : await listJdkArchives(runtime.fs, home);
  if (archives.length === 0) return [];
  const script = `echo "processor $(uname -m)"\n${buildJavaProbeScript(software, host.home)}`;
  const { stdout } = await host.run(["sh", "-c", script]);
  const facts = parseJavaFacts(stdout);
  const system = `linux-${/^processor (.+)$/m.exec(stdout)?.[1]}`;
  const archive = chooseJdkArchive(archives, system, facts.javaNeeded ?? javaMin);
  if (hasNeededJava(facts) || archive === undefined) return [];
  return [{ kind: "jdk", archive: archive.path, path: `${getJdksFolder(host.home)}/${archive.name}` }];
}

/** Throws SL-HOST-FILE and SL-JDK-UNPACK. */
export async function uploadJdk(host: Host, { archive, path }: JdkAction, options: UploadOptions): Promise<void> {
  const file = `${path}.tar.gz`;
  await host.upload(archive, file, options);
  const { code, stderr } = await host.run(["sh", "-c", unpackJdkScript, "sh", file, path]);
  await host.run(["rm", "-f", file]);
  if (code !== 0) throw jdkUnpackError(`${host.name}:${path}`, verbatim(stderr.trim()));
}
