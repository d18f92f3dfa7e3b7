/** Access to private members of Storm, and to libraries that are not on the compile class path. */
package stormlab.reflect;
