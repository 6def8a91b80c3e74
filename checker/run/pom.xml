<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.labrys</groupId>
    <artifactId>labrys</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>labrys-checker-run</artifactId>
  <name>${project.artifactId}</name>
  <description>The checks of a run: consistency, Raft's invariants, liveness, crashes and coverage.</description>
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
      <artifactId>labrys-checker</artifactId>
    </dependency>
    <dependency>
      <!-- For the record of a run. -->
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The tests of workloads write their records with RunScript. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/RunScript.class</include>
              </includes>
              <!-- Maven resolves this jar even if tests are skipped. -->
              <skip>false</skip>
              <skipIfEmpty>false</skipIfEmpty>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
