package org.store;

public interface Words {
    void add(String text);
}
