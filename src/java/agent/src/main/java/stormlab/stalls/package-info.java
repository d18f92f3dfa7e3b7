/** Finds what keeps tuples from being executed: a call that does not return, or a full heap. */
package stormlab.stalls;
