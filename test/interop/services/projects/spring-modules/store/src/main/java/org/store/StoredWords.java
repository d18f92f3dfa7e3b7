package org.store;

import javax.annotation.Resource;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;

@Repository
public class StoredWords implements Words {
    @Resource
    private DataSource source;

    @Override
    public void add(String text) {
        new JdbcTemplate(source).update("INSERT INTO word (text) VALUES (?)", text);
        System.out.println("stored " + text);
    }
}
