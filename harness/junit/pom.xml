<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.labrys</groupId>
    <artifactId>labrys</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>labrys-junit</artifactId>
  <name>${project.artifactId}</name>
  <description>JUnit assertions for histories.</description>
  <properties>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-histories</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-checker</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-report</artifactId>
    </dependency>
    <dependency>
      <groupId>org.opentest4j</groupId>
      <artifactId>opentest4j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>
</project>
