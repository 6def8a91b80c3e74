<dependency>
  <!-- Unlike a snapshot in a repository, a link can't be stale. Maven prints the version if the link is missing. -->
  <groupId>dev.labrys</groupId>
  <artifactId>labrys-sim</artifactId>
  <version>run-labrys-systems-check-once_or_pass_-P-@NAME@</version>
  <scope>system</scope>
  <systemPath>${labrys.sdk}</systemPath>
  <optional>true</optional>
</dependency>
