# docs/how-to/deploy.md says how far this file is tested. It needs Kubernetes 1.28, and the stage `run` of the
# Dockerfile as its image. Make the file that secures the cluster first:
#
#   synod cert cluster sums.pem synod-calculator
#   kubectl create secret generic sums --from-file sums.pem
#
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
  podManagementPolicy: Parallel  # No node is ready without a quorum, so they must start together.
  # With Parallel, Kubernetes' own rolling update deletes a pod even while another is not ready. After
  # a change of this file, run rolling-update, whose evictions obey the PodDisruptionBudget.
  updateStrategy: {type: OnDelete}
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
            - --listen=:7101  # An empty host means all interfaces, with IPv4 and IPv6.
            - --data=/volume/journal
            - --tls=/secrets/sums.pem
            - --clients=:7201
            - --monitor=:7301
            - --admin=$(SYNOD_ADMIN)
            - --log-format=json
          readinessProbe: {httpGet: {path: /ready, port: 7301}, periodSeconds: 2, failureThreshold: 1}
          # Without a subPath, a changed Secret reaches the running node.
          volumeMounts: [{name: journal, mountPath: /volume}, {name: secrets, mountPath: /secrets, readOnly: true}]
      volumes:
        - {name: secrets, secret: {secretName: sums, defaultMode: 288}}  # 0440, for the fsGroup.
  volumeClaimTemplates:
    - metadata: {name: journal}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
