<requireProperty>
  <property>project.parent.file</property>
  <message>Update the version of the parent in @NAME@/pom.xml: it names a copy in a repository, not the working tree.</message>
</requireProperty>
