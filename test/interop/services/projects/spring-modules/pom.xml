<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>shop</groupId><artifactId>spring-modules</artifactId><version>1</version>
  <packaging>pom</packaging>
  <modules><module>store</module><module>topology</module></modules>
  <properties><database>spring_modules</database></properties>
</project>
