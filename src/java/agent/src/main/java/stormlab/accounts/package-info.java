/** Keeps a machine's other accounts out of this JVM's ports. It needs only the JDK. See docs/design/security.md. */
package stormlab.accounts;
