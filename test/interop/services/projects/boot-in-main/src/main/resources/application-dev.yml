spring.datasource.url: jdbc:mysql://localhost/unused
