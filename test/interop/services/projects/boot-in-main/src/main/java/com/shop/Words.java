package com.shop;

public interface Words {
    void add(String text);
}
