<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>shop</groupId><artifactId>spring-modules</artifactId><version>1</version></parent>
  <artifactId>topology</artifactId>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-core</artifactId><version>1.1.1</version><scope>provided</scope></dependency>
    <dependency><groupId>shop</groupId><artifactId>store</artifactId><version>1</version></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>1.17</version></dependency>
  </dependencies>
</project>
