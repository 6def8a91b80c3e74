// Keeps the standalone tests out of the adapter's module. verify-bugs runs each in a copy of tests.
module bugs
