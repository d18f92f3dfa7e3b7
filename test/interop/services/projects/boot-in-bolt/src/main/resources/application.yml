spring:
  datasource:
    url: jdbc:mysql://192.0.2.7/boot_in_bolt
    username: root
    password: example
  jpa.hibernate.ddl-auto: update
  jackson.property-naming-strategy: SNAKE_CASE
