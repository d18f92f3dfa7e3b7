// For storm-core 1.1.1. The test names this file Library.java, as its public class needs.
package org.example;

public class Library {
    public static void log(boolean withTime) {
        if (withTime) System.out.println(org.apache.storm.shade.org.joda.time.DateTime.now());
    }
}
