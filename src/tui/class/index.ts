/** Shows the board of a class in a terminal, or prints it as lines. */
export { renderBoardLines } from "./frame.ts";
export { getBoardTranslator } from "./messages.ts";
export { runClassBoard } from "./run.ts";
export { type ClassSnapshot, computeBoard, createBoardState, takeClassSnapshot } from "./state.ts";
