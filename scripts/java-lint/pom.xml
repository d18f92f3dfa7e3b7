<?xml version="1.0" encoding="UTF-8"?>
<!--
  Lints the Java files of the whole repository, for `npm run java`. Checkstyle needs no class path, so it also
  reads the programs for Storm 1 and those that are compiled only by a test.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>stormlab</groupId>
  <artifactId>storm-lab-java-lint</artifactId>
  <version>0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <root>${project.basedir}/../..</root>
  </properties>
  <build>
    <directory>${root}/node_modules/.cache/java-lint</directory>
    <plugins>
      <plugin>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <dependencies>
          <dependency>
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>14.4.0</version>
          </dependency>
        </dependencies>
        <configuration>
          <configLocation>checkstyle.xml</configLocation>
          <suppressionsLocation>suppressions.xml</suppressionsLocation>
          <sourceDirectories>
            <directory>${root}</directory>
          </sourceDirectories>
          <excludes>node_modules/**,dist/**,release/**,lab-*/**,**/target/**</excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
