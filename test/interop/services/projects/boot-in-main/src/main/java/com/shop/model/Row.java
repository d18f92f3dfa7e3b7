package com.shop.model;

import lombok.Data;

@Data
public class Row {
    private String text;
}
