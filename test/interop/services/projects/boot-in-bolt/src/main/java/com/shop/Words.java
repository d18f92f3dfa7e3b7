package com.shop;

import org.springframework.data.repository.CrudRepository;

public interface Words extends CrudRepository<Word, Integer> {}
