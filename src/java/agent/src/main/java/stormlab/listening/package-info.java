/** A Netty extension that controls access to a worker's port. See docs/design/security.md. */
package stormlab.listening;
