package com.shop;

import org.mybatis.spring.annotation.MapperScan;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

@SpringBootApplication
@MapperScan("com.shop.mapper")
public class App {
    static ApplicationContext beans;

    public static void main(String[] args) throws Exception {
        beans = SpringApplication.run(App.class, args);
        beans.getBean(Starter.class).start();
    }
}
