spring:
  profiles:
    active: @stage@
mybatis:
  mapper-locations: classpath:mapper/*.xml
  type-aliases-package: com.shop.model
logging:
  config: classpath:logback-spring.xml
