# Keeps the copy of the SDK in .labrys up to date.
vendor-sdk: java
# Compiles the working tree, and writes the value of {classpath}. It must not run the tests.
build:
  - sh
  - -c
  - cd "$0" && @COMMAND@
  - "{here}/@ROOT@"
  - "{build}/classpath.txt"
