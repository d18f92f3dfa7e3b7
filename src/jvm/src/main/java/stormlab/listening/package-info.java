/** A Netty extension that decides who reaches a worker's port. See decision 087. */
package stormlab.listening;
