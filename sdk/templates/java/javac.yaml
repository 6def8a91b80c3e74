# To use libraries, list them under "maven", and add {classpath} to both class paths.
build: "{java-home}/bin/javac -g -cp {labrys-sdk-jar} -sourcepath {here} -d {build} {here}/@MAIN@.java"
