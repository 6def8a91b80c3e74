<dependency>
  <!-- Unlike a snapshot in a repository, a link can't be stale. -->
  <groupId>dev.labrys</groupId>
  <artifactId>labrys-sim</artifactId>
  <version>linked</version>
  <scope>system</scope>
  <systemPath>${labrys.sdk}</systemPath>
  <optional>true</optional>
</dependency>
