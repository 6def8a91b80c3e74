package hook

// positions has the file and line of each instrumented statement. The build replaces this file.
var positions []string
