/** A Netty extension that decides who reaches a worker's port. See docs/design/security.md. */
package stormlab.listening;
