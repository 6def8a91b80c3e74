<plugin>
  <artifactId>maven-enforcer-plugin</artifactId>
  @VERSION@
  <executions>
    <execution>
      <id>@NAME@</id>
      <goals>
        <goal>enforce</goal>
      </goals>
      <configuration>
        <rules combine.self="override">
          <!-- requireFilesExist rejects links. -->
          <requireFilesSize>
            <maxsize>10000000</maxsize>
            <files>
              <file>${labrys.sdk}</file>
            </files>
            <message>Run 'labrys systems check @SYSTEM_FILE@' once, or build without Labrys: mvn -P-@NAME@</message>
          </requireFilesSize>
          @RULES@
        </rules>
      </configuration>
    </execution>
  </executions>
</plugin>
