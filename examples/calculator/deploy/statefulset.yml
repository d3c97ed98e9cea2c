# NOT RUN: we have not tried this file on Kubernetes. It needs version 1.28, and your own image with the
# packages synod-calculator and synod-tools. It uses no TLS, so restrict the ports with a NetworkPolicy.
apiVersion: v1
kind: Service
metadata: {name: sums}
spec:
  clusterIP: None
  publishNotReadyAddresses: true  # The nodes must find each other before they can be ready.
  selector: {app: sums}
  ports: [{name: clients, port: 7201}, {name: monitor, port: 7301}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: sums}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: sums}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sums}
spec:
  serviceName: sums
  replicas: 3  # This alone does not change the members: use `synod members`.
  ordinals: {start: 1}
  podManagementPolicy: Parallel  # The founding needs all three.
  selector: {matchLabels: {app: sums}}
  template:
    metadata: {labels: {app: sums}}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: sums}}}
      containers:
        - name: node
          image: synod-calculator
          env:
            - {name: SYNOD_ADMIN, value: /tmp/admin.sock}
            - name: ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
          # Found the cluster once, by hand: kubectl exec sums-1 -- synod found
          # Then add --cluster-id with the id that `synod status` prints.
          command:
            - synod-calculator
            - node
            - --id=$(ID)
            - --cluster=1=sums-1.sums:7101,2=sums-2.sums:7101,3=sums-3.sums:7101
            - --data=/volume/journal
            - --clients=0.0.0.0:7201
            - --monitor=0.0.0.0:7301
            - --admin=$(SYNOD_ADMIN)
            - --found=on-command
          readinessProbe: {httpGet: {path: /ready, port: 7301}}
          volumeMounts: [{name: journal, mountPath: /volume}]
  volumeClaimTemplates:
    - metadata: {name: journal}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
