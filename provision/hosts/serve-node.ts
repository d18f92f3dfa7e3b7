/**
 * Runs `storm-lab node` on a host: it carries out one request, with the same code as on a machine that
 * has a whole cluster.
 */
import { assertNever, isStormLabError, readJson, toErrorData } from "../../src/platform/base/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { PlanStep } from "../plan/actions.ts";
import { LocalSite } from "../processes/local-site.ts";
import { observe } from "../processes/observe.ts";
import { verifyCluster } from "../processes/verify.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { type NodeLine, type NodeRequest, type NodeResponses, serializeObserved } from "./node-messages.ts";

export interface NodeServiceOptions {
  readonly context: ProvisionContext;
  readonly interrupted: AbortSignal;
  readonly write: (line: NodeLine) => void;
  /** Calls the doctor, which this module must not import. */
  readonly examine: (layout: ClusterLayout, withFiles: boolean) => Promise<unknown>;
}

/** Handles the JSON request `text`. Errors are printed as response lines. */
export async function serveNode(options: NodeServiceOptions, text: string): Promise<void> {
  try {
    options.write({ answer: await handleRequest(options, readJson(text) as NodeRequest) });
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    options.write({ error: toErrorData(error) });
  }
}

async function handleRequest(
  options: NodeServiceOptions,
  request: NodeRequest,
): Promise<NodeResponses[NodeRequest["operation"]]> {
  const { context, interrupted, write } = options;
  const { layout } = request;
  const site = new LocalSite(context, layout);
  const onStep = (step: PlanStep) => write({ step });
  switch (request.operation) {
    case "observe":
      return serializeObserved(await observe(context.runtime, layout, request.files, request.folders));
    case "up":
      await site.applyUp(request, { onStep, interrupted, retain: false });
      return null;
    case "down":
      await site.applyDown(request.plan, { onStep });
      return null;
    case "verify":
      await verifyCluster(context.runtime, layout, { isUnchanged: request.isUnchanged === true });
      return null;
    case "list":
      return site.list();
    case "results":
      return site.readResults(request.topologyId);
    case "examine":
      return options.examine(layout, request.withFiles);
    case "probe":
      return site.probeData(request.address, request.request);
    case "service":
      return (await Reflect.apply((await site.openServices())[request.method], null, request.args)) ?? null;
    case "send":
      return (await site.openServices()).sendLines([request.lines], { ...request, signal: interrupted });
    case "read":
      await (await site.openServices()).readRecords({ ...request, signal: interrupted }, (records) => {
        for (const record of records) write({ record });
      });
      return null;
    case "engine":
      await site.changeEngine(request.engine);
      return null;
    case "start":
      return site.start(request.rows);
    case "stop":
      return site.stop(request.rows);
    case "signal":
      return site.signal(request.rows, request.signal);
    default:
      return assertNever(request);
  }
}
