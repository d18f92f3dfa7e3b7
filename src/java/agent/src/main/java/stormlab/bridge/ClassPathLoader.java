package stormlab.bridge;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;

/**
 * Shows the class path to a scanner that expects the system class loader to be a URLClassLoader, as it was in Java 8.
 * Its parent still loads all classes. See class-scanners.ts.
 */
public final class ClassPathLoader extends URLClassLoader {
    private static final ClassPathLoader VIEW = new ClassPathLoader();

    private ClassPathLoader() {
        super(new URL[0], getSystemClassLoader());
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator)) {
            try {
                addURL(new File(path).toURI().toURL());
            } catch (MalformedURLException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    /** Replaces a value that is about to be tested for being a URLClassLoader, or cast to one. */
    public static Object view(Object value) {
        return value == getSystemClassLoader() && !(value instanceof URLClassLoader) ? VIEW : value;
    }
}
