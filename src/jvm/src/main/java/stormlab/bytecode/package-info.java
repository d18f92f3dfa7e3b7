/** What the rewriter and the Java agents share in their use of ASM. */
package stormlab.bytecode;
