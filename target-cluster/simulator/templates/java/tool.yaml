# Keeps .labrys, which Git ignores, linked to the installation of Labrys that is running.
link-sdk: jar
# Compiles the working tree, and writes the value of {classpath}. It must not run the tests.
build:
  - sh
  - -c
  - cd "$0" && @COMMAND@
  - "{here}/@ROOT@"
  - "{build}/classpath.txt"
