<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.labrys</groupId>
    <artifactId>labrys</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>labrys-raft</artifactId>
  <name>${project.artifactId}</name>
  <description>labrys-raft, a test subject: the algorithm, its state machine, its server and its planted bugs.</description>
  <dependencies>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-histories</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-target-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.labrys</groupId>
      <artifactId>labrys-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Avoids bootstrapping string concatenation at run time, so that nodes start faster. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
