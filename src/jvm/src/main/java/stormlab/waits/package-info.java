/** Lets the threads of Storm's worker block until they have work, instead of polling. Decision 174 says why. */
package stormlab.waits;
