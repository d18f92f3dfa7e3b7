package com.shop;

import javax.persistence.Entity;
import javax.persistence.GeneratedValue;
import javax.persistence.Id;

@Entity
public class Word {
    @Id
    @GeneratedValue
    Integer id;

    String text;

    Word() {}

    Word(String text) {
        this.text = text;
    }
}
