# The permissions that Labrys needs to test the pods of a namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: labrys}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [get, list, delete]}
  - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  - {apiGroups: [""], resources: [pods/portforward, pods/exec], verbs: [get, create]}
  - {apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [patch]}
