/** Answers a DRPC call with its stream's tuples, as a JSON list. Source: ReturnResultsReducer of Storm 2.8. */
import { getErrorMessage, writeJson } from "../../platform/base/index.ts";
import { ResultSenders } from "../../storm/drpc/topology/index.ts";
import { ReportedFailedException, toSystemContext, type Values } from "../../storm/topology/index.ts";
import { type Batch, Step, type StepContext } from "./step.ts";

type Senders = Pick<ResultSenders, "send" | "close">;

interface CallResult {
  readonly results: Values[];
  returnInfo: unknown;
}

/** Input 0 carries the results. Input 1 carries the call's arguments and return address. */
export class ReturnStep extends Step {
  private senders!: Senders;

  /** `senders` deliver the responses. By default, each response goes to the DRPC server that received the call. */
  constructor(senders?: Senders) {
    super();
    if (senders !== undefined) this.senders = senders;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.senders ??= new ResultSenders(toSystemContext(step.context).runtime, step.conf);
  }

  execute(batch: Batch, values: Values, input: number): void {
    const answer = this.getResult(batch);
    if (input === 0) answer.results.push(values);
    else answer.returnInfo = values[1];
  }

  override async finish(batch: Batch): Promise<void> {
    const { results, returnInfo } = this.getResult(batch);
    // All tuples of a call go to one task, so the other tasks have nothing to return.
    if (returnInfo === undefined) return;
    try {
      await this.senders.send(returnInfo, writeJson(results));
    } catch (error) {
      throw new ReportedFailedException(getErrorMessage(error));
    }
  }

  override close(): Promise<void> {
    return this.senders.close();
  }

  private getResult(batch: Batch): CallResult {
    return this.getBatchState<CallResult>(batch, () => ({ results: [], returnInfo: undefined }));
  }
}
