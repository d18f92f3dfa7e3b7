package com.shop;

import com.shop.mapper.WordMapper;
import javax.annotation.Resource;
import lombok.extern.slf4j.Slf4j;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Slf4j
@Service
public class StoredWords implements Words {
    @Resource
    private WordMapper mapper;

    @Resource
    private StringRedisTemplate stringRedisTemplate;

    @Override
    @Transactional
    public void add(String text) {
        mapper.insert(text, stringRedisTemplate.opsForValue().increment(text, 1));
        log.debug("storing {}", text);
        System.out.println("stored " + text);
    }
}
