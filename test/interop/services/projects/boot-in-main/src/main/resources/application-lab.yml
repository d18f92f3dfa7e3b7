spring:
  datasource:
    url: jdbc:mysql://db.invalid:3307/${DATABASE:boot_in_main}?useSSL=true&serverTimezone=GMT%2B8
    username: shop
    password: example
  redis:
    host: cache.invalid
    password: example
