package com.shop.mapper;

public interface WordMapper {
    void insert(String text, long total);
}
