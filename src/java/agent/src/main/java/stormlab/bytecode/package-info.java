/** ASM utilities shared by the rewriter and the Java agents. */
package stormlab.bytecode;
