<profile>
  <!-- Builds the Labrys adapter, except with -P-@NAME@. -->
  <id>@NAME@</id>
  <activation>
    <jdk>[17,)</jdk>
  </activation>
  <modules>
    <module>@DIRECTORY@</module>
  </modules>
</profile>
