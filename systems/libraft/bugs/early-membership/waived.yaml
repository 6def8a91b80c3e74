extends: libraft
name: waived
waived-invariants: [membership-overlap]
