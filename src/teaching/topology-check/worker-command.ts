/** Names the command that both kinds of check start their child processes with. */

/** The hidden command of the processes that run the user's code. */
export const checkWorkerCommand = "check-worker";
