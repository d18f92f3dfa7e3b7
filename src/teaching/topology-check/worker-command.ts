/** Shared by the simulated check and the check in real processes, which start the same child. */

/** The hidden command of the processes that run the user's code. */
export const checkWorkerCommand = "check-worker";
