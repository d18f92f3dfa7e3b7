/** A program that changes class files by the rules of rewrite-classes.ts. */
package stormlab.rewriter;
