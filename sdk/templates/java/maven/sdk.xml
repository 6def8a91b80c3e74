<dependency>
  <groupId>dev.labrys</groupId>
  <artifactId>labrys-sdk</artifactId>
  <version>vendored</version>
  <scope>system</scope>
  <systemPath>${labrys.sdk}</systemPath>
  <optional>true</optional>
</dependency>
